package io.lograft.cli.kubernetes;

import io.lograft.cli.kubernetes.NodePods.Pod;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides the next step of a rolling update. Kubernetes' own rolling update cannot: it deletes the highest pod even while a
 * lower one is down.
 */
final class Rollout {
    /** What to do next. */
    sealed interface Step {}

    record Done() implements Step {}

    record Wait(String reason) implements Step {}

    /** The pod's node is not running, or the disruption budget is closed, so no drain can interfere. */
    record Delete(Pod pod) implements Step {}

    /** Eviction obeys the disruption budget, which serializes it with drains. */
    record Evict(Pod pod) implements Step {}

    private Rollout() {}

    /** @param cluster is asked only if a running node is due */
    static Step next(NodePods set, Supplier<ClusterState> cluster) {
        Optional<String> unfinished = set.unfinished();
        List<Pod> outdated = set.pods().stream().filter(Pod::outdated).toList();
        if (!set.observed() || outdated.isEmpty()) {
            return unfinished.<Step>map(Wait::new).orElseGet(Done::new);
        }
        Optional<Pod> stopped = outdated.stream().filter(pod -> !pod.running()).findFirst();
        // A stopped node may recover by itself, but not from a broken template.
        boolean templateStarts = set.pods().size() == set.replicas()
                && set.pods().stream().allMatch(pod -> pod.outdated() || pod.starts());
        if (stopped.isPresent() && templateStarts) {
            return new Delete(stopped.get());
        }
        List<Integer> unready = set.unready().boxed().toList();
        Optional<Pod> broken = outdated.stream().filter(pod -> !pod.ready()).findFirst();
        if (unready.size() > (broken.isPresent() ? 1 : 0)) {
            return new Wait("no node may stop while these pods are not ready: "
                    + unready.stream().map(set::podName).collect(Collectors.joining(", ")));
        }
        if (set.available() < set.replicas() - unready.size()) {
            return new Wait("a pod has only just become ready");
        }
        ClusterState state = cluster.get();
        Pod pod =
                broken.orElseGet(() -> controllerLast(outdated, state.cluster().controllerId()));
        return state.blockerOfStopping(pod.ordinal())
                .<Step>map(blocker -> new Wait(set.podName(pod.ordinal()) + " may not stop: " + blocker))
                .orElseGet(() -> new Evict(pod));
    }

    private static Pod controllerLast(List<Pod> pods, int controller) {
        return pods.stream()
                .max(Comparator.comparingInt(pod -> pod.ordinal() == controller ? -1 : pod.ordinal()))
                .orElseThrow();
    }
}
