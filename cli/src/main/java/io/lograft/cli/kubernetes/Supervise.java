package io.lograft.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.base.LograftException;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.Target;
import io.lograft.cli.kubernetes.NodePods.Pod;
import io.lograft.cli.kubernetes.Rollout.Delete;
import io.lograft.cli.kubernetes.Rollout.Evict;
import io.lograft.cli.kubernetes.Rollout.Step;
import io.lograft.cli.kubernetes.Rollout.Wait;
import io.lograft.client.Admin;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft kubernetes supervise}. It keeps no state, so it may be restarted at any time. */
@Command(
        name = "supervise",
        description = {
            "Replace the outdated pods of the nodes' StatefulSet, one at a time and only while all other nodes are in sync.",
            "Closes their disruption budget while a drain would be unsafe, and records on the StatefulSet how far it may be "
                    + "scaled down. Runs until it is stopped."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft kubernetes supervise lograft"})
public final class Supervise implements Callable<Integer> {
    /** The chart and its admission policy read these. The first is valid while the second equals the replicas. */
    private static final String NEEDED = "lograft.io/replicas-needed";

    private static final String CHECKED = "lograft.io/replicas-checked";

    private static final String VOTERS = "lograft.io/voter-ids";

    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "NAME", description = "The StatefulSet.")
    private String name = "";

    private @Nullable Connection connection;

    @Override
    public Integer call() throws Exception {
        KubernetesApi api = KubernetesApi.ofPod();
        Target cluster = target.resolved();
        StatusLog log = new StatusLog();
        while (true) {
            log.reportAndPause(poll(api, once(() -> describe(cluster))));
        }
    }

    private String poll(KubernetesApi api, Supplier<ClusterState> cluster) throws InterruptedException {
        try {
            // Before the pods; see DisruptionBudget.adapt.
            DisruptionBudget budget = DisruptionBudget.read(api, name);
            NodePods set = NodePods.read(api, name);
            try {
                return advance(api, budget, set, cluster);
            } catch (LograftException | CompletionException failure) {
                // What is known about the brokers is no longer current.
                limitEvictions(api, budget, DisruptionBudget.CLOSED);
                record(api, set, Map.of(CHECKED, ""));
                return "waiting: "
                        + Objects.requireNonNullElse(
                                        failure instanceof CompletionException ? failure.getCause() : null, failure)
                                .getMessage();
            }
        } catch (IOException failure) {
            return "waiting: " + failure.getMessage();
        }
    }

    private String advance(KubernetesApi api, DisruptionBudget budget, NodePods set, Supplier<ClusterState> cluster)
            throws IOException, InterruptedException {
        Step step = Rollout.next(set, cluster);
        // Replacing a stopped pod must not depend on the cluster, which may be down without it.
        if (step instanceof Delete delete) {
            return delete(api, set, delete.pod()) + ", which is not running";
        }
        Optional<String> blocker = DisruptionBudget.blockerOfOpening(set, cluster);
        DisruptionBudget wanted = blocker.isEmpty() ? DisruptionBudget.OPEN : DisruptionBudget.CLOSED;
        limitEvictions(api, budget, wanted);
        step = budget.adapt(step, wanted);
        if (step instanceof Delete delete) {
            return delete(api, set, delete.pod());
        }
        if (step instanceof Evict evict) {
            evict(api, set.podName(evict.pod().ordinal()), evict.pod().uid());
            return "replacing " + set.podName(evict.pod().ordinal());
        }
        if (set.unready().count() == set.replicas()) {
            record(api, set, Map.of(CHECKED, ""));
            return "waiting: " + set.unfinished().orElse("there are no pods");
        }
        ClusterState state = cluster.get();
        recordNeeded(api, set, state);
        return step instanceof Wait wait
                ? "waiting: " + wait.reason()
                : state.warning(set.replicas())
                        .or(() -> blocker.map(reason -> "no pod may be evicted: " + reason))
                        .map(warning -> "warning: " + warning)
                        .orElse("all pods are up to date and ready");
    }

    private void limitEvictions(KubernetesApi api, DisruptionBudget budget, DisruptionBudget wanted)
            throws IOException, InterruptedException {
        if (budget.needsChangeTo(wanted)) {
            api.change(
                    "PATCH",
                    "poddisruptionbudgets/" + name,
                    Map.of("spec", Map.of("maxUnavailable", wanted == DisruptionBudget.OPEN ? 1 : 0)));
        }
    }

    private static String delete(KubernetesApi api, NodePods set, Pod pod) throws IOException, InterruptedException {
        // The version fails the request if the node has started since.
        api.change(
                "DELETE",
                "pods/" + set.podName(pod.ordinal()),
                Map.of("preconditions", Map.of("uid", pod.uid(), "resourceVersion", pod.version())));
        return "replacing " + set.podName(pod.ordinal());
    }

    private static void evict(KubernetesApi api, String pod, String uid) throws IOException, InterruptedException {
        api.change(
                "POST",
                "pods/" + pod + "/eviction",
                Map.of(
                        "apiVersion",
                        "policy/v1",
                        "kind",
                        "Eviction",
                        "metadata",
                        Map.of("name", pod),
                        "deleteOptions",
                        Map.of("preconditions", Map.of("uid", uid))));
    }

    private void recordNeeded(KubernetesApi api, NodePods set, ClusterState state)
            throws IOException, InterruptedException {
        // Without a controller, the answering node's metadata may be stale.
        int needed = state.cluster().quorum().isPresent() ? state.podsNeeded(set.replicas()) : set.replicas();
        String voters =
                state.cluster().voters().stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
        record(api, set, Map.of(NEEDED, "" + needed, CHECKED, "" + set.replicas(), VOTERS, voters));
    }

    private void record(KubernetesApi api, NodePods set, Map<String, String> annotations)
            throws IOException, InterruptedException {
        JsonNode present = set.metadata().path("annotations");
        if (annotations.entrySet().stream()
                .anyMatch(each -> !present.path(each.getKey()).asText().equals(each.getValue()))) {
            // The right to patch the status, unlike that for the object, cannot change what the pods run.
            api.change(
                    "PATCH",
                    "statefulsets/" + name + "/status",
                    Map.of("metadata", Map.of("annotations", annotations)));
        }
    }

    private ClusterState describe(Target cluster) {
        if (connection == null) {
            connection = Connection.open(cluster, Terminal.unwatched());
        }
        Admin admin = connection.admin();
        return new ClusterState(
                connection.describeWithQuorum(),
                once(() -> admin.describeTopics().join()));
    }

    /** All decisions of a poll see the same answer. */
    private static <T> Supplier<T> once(Supplier<T> source) {
        List<T> answer = new ArrayList<>();
        return () -> {
            if (answer.isEmpty()) {
                answer.add(source.get());
            }
            return answer.get(0);
        };
    }
}
