package io.lograft.cli.kubernetes;

import io.lograft.cli.kubernetes.NodePods.Pod;
import io.lograft.cli.kubernetes.Rollout.Delete;
import io.lograft.cli.kubernetes.Rollout.Evict;
import io.lograft.cli.kubernetes.Rollout.Step;
import io.lograft.cli.kubernetes.Rollout.Wait;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The nodes' PodDisruptionBudget at one moment. Kubernetes counts only ready pods, and a ready pod may be out of sync or one of
 * two voters. So the supervisor opens the budget only while a drain may take whichever pod it likes.
 */
enum DisruptionBudget {
    /** Admits one eviction while all other pods are ready. */
    OPEN,
    /** Admits no eviction. */
    CLOSED,
    /** As installed, without a limit, which admits no eviction; or with a limit that someone else has set. */
    UNSET,
    /** Someone has deleted it. */
    MISSING;

    static DisruptionBudget read(KubernetesApi api, String name) throws IOException, InterruptedException {
        return api.find("poddisruptionbudgets/" + name)
                .map(budget -> switch (budget.at("/spec/maxUnavailable").asText()) {
                    case "1" -> OPEN;
                    case "0" -> CLOSED;
                    default -> UNSET;
                })
                .orElse(MISSING);
    }

    /**
     * Why the budget must be closed; empty if it may be open.
     *
     * @param cluster is asked only if the answer depends on it
     */
    static Optional<String> blockerOfOpening(NodePods set, Supplier<ClusterState> cluster) {
        List<Integer> unready = set.unready().boxed().toList();
        // A waiting drain must not slip in when a running node becomes ready, before the next poll has looked at it.
        List<Pod> evictable = unready.isEmpty()
                ? set.pods()
                : set.pods().stream()
                        .filter(pod -> !pod.running() && unready.equals(List.of(pod.ordinal())))
                        .toList();
        if (evictable.isEmpty()) {
            return Optional.of("these pods are not ready: "
                    + unready.stream().map(set::podName).collect(Collectors.joining(", ")));
        }
        ClusterState state = cluster.get();
        return evictable.stream()
                .flatMap(pod -> state.blockerOfStopping(pod.ordinal()).stream())
                .findFirst();
    }

    boolean needsChangeTo(DisruptionBudget wanted) {
        return this != wanted && this != MISSING;
    }

    /**
     * How a rollout takes its step. A closed budget would refuse the very pod that keeps it closed. Deleting that pod is safe if
     * the budget was closed before the pods were read, because no drain can have taken another since.
     */
    Step adapt(Step step, DisruptionBudget wanted) {
        if (!(step instanceof Evict evict)) {
            return step;
        }
        if (needsChangeTo(wanted)) {
            return new Wait("the disruption budget has only just changed");
        }
        return this == CLOSED ? new Delete(evict.pod()) : evict;
    }
}
