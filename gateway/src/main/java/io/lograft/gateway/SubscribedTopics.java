package io.lograft.gateway;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.PartitionStart;
import io.lograft.proto.v1.SubscribeStart;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The topics that a subscription names, sorted. */
@NullMarked
record SubscribedTopics(List<String> names) {
    private static final int TOPICS_MAX = 100;

    /** @throws LograftException {@link ErrorCode#INVALID_REQUEST} */
    static SubscribedTopics of(SubscribeStart start) {
        if (start.getTopicsCount() == 0) {
            return new SubscribedTopics(List.of(start.getTopic()));
        }
        if (!start.getTopic().isEmpty()) {
            throw invalid("the start sets both topic and topics; put all names into topics");
        }
        if (start.getTopicsCount() > TOPICS_MAX) {
            throw invalid("the start names " + start.getTopicsCount() + " topics; allowed: " + TOPICS_MAX);
        }
        Set<String> names = new TreeSet<>();
        for (String name : start.getTopicsList()) {
            if (!names.add(name)) {
                throw invalid("the start names topic " + Values.shown(name) + " twice; name each once");
            }
        }
        return new SubscribedTopics(List.copyOf(names));
    }

    /**
     * The topic that a field of the subscriber means.
     *
     * @param what the message that has the field, for the error
     * @throws LograftException {@link ErrorCode#INVALID_REQUEST}
     */
    String resolve(String field, String what) {
        if (field.isEmpty() && names.size() == 1) {
            return names.get(0);
        }
        if (field.isEmpty()) {
            throw invalid(what + " names no topic, and the subscription has " + names.size() + "; set its field topic");
        }
        if (Collections.binarySearch(names, field) < 0) {
            throw invalid(what + " names topic " + Values.shown(field)
                    + ", which the subscription does not read; name one of its topics");
        }
        return field;
    }

    /** For each topic, the start of a subscription to it alone. */
    Map<String, SubscribeStart> split(SubscribeStart start) {
        SubscribeStart common =
                start.toBuilder().clearTopics().clearPartitions().build();
        Map<String, List<PartitionStart>> partitions = start.getPartitionsList().stream()
                .collect(Collectors.groupingBy(each -> resolve(each.getTopic(), "an entry of partitions")));
        Map<String, SubscribeStart> starts = new TreeMap<>();
        for (String name : names) {
            starts.put(
                    name,
                    common.toBuilder()
                            .setTopic(name)
                            .addAllPartitions(partitions.getOrDefault(name, List.of()))
                            .build());
        }
        return starts;
    }

    private static LograftException invalid(String message) {
        return new LograftException(ErrorCode.INVALID_REQUEST, message);
    }
}
