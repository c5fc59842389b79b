package io.lograft.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes' StatefulSet at one moment. A pod's ordinal is its node ID.
 *
 * @param observed whether Kubernetes' controller has seen the latest change
 * @param available pods that have been ready for {@code minReadySeconds}
 * @param pods those that exist and are not terminating, by ordinal
 */
record NodePods(String name, int replicas, boolean observed, int available, JsonNode metadata, List<Pod> pods) {
    /**
     * One node's pod.
     *
     * @param outdated whether it was made from an earlier template
     * @param running whether the node's process may be running
     * @param restarted whether the process has exited before
     */
    record Pod(
            int ordinal,
            String uid,
            String version,
            boolean outdated,
            boolean running,
            boolean restarted,
            boolean ready) {
        /** Whether nothing suggests that its template is broken. A node may be unready only because it lacks a quorum. */
        boolean starts() {
            return ready || (running && !restarted);
        }
    }

    static NodePods read(KubernetesApi api, String name) throws IOException, InterruptedException {
        JsonNode set = api.get("statefulsets/" + name);
        int replicas = set.at("/spec/replicas").asInt();
        List<Pod> pods = new ArrayList<>();
        for (int ordinal = 0; ordinal < replicas; ordinal++) {
            Optional<JsonNode> pod = api.find("pods/" + name + "-" + ordinal);
            if (pod.isPresent() && pod.get().at("/metadata/deletionTimestamp").isMissingNode()) {
                pods.add(
                        pod(ordinal, pod.get(), set.at("/status/updateRevision").asText()));
            }
        }
        return new NodePods(
                name,
                replicas,
                set.at("/status/observedGeneration").equals(set.at("/metadata/generation")),
                set.at("/status/availableReplicas").asInt(),
                set.path("metadata"),
                pods);
    }

    private static Pod pod(int ordinal, JsonNode pod, String revision) {
        return new Pod(
                ordinal,
                pod.at("/metadata/uid").asText(),
                pod.at("/metadata/resourceVersion").asText(),
                !pod.at("/metadata/labels/controller-revision-hash").asText().equals(revision),
                element(pod.at("/status/containerStatuses"), "name", "lograft")
                        .anyMatch(status -> status.path("state").has("running")),
                element(pod.at("/status/containerStatuses"), "name", "lograft")
                        .anyMatch(status -> status.path("restartCount").asInt() > 0),
                element(pod.at("/status/conditions"), "type", "Ready")
                        .anyMatch(ready -> ready.path("status").asText().equals("True")));
    }

    private static Stream<JsonNode> element(JsonNode array, String key, String value) {
        return array.valueStream().filter(element -> element.path(key).asText().equals(value));
    }

    String podName(int ordinal) {
        return name + "-" + ordinal;
    }

    /** The ordinals of the pods that are missing, terminating or not ready. */
    IntStream unready() {
        return IntStream.range(0, replicas)
                .filter(ordinal -> pods.stream().noneMatch(pod -> pod.ordinal() == ordinal && pod.ready()));
    }

    /** What is left of a rollout; empty once every pod is up to date and ready. */
    Optional<String> unfinished() {
        if (!observed) {
            return Optional.of("Kubernetes has not processed the change yet");
        }
        List<String> left = Stream.concat(
                        unready().mapToObj(ordinal -> podName(ordinal) + " is not ready"),
                        pods.stream().filter(Pod::outdated).map(pod -> podName(pod.ordinal()) + " is outdated"))
                .toList();
        return left.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", left));
    }
}
