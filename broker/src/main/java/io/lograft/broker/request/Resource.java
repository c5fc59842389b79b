package io.lograft.broker.request;

import io.lograft.base.TopicId;
import java.util.Collection;
import java.util.List;

/** What a request acts on. */
public sealed interface Resource {
    static List<Resource> cluster() {
        return List.of(new Cluster());
    }

    static List<Resource> topic(String name) {
        return List.of(new Topic(name));
    }

    static List<Resource> topics(Collection<String> names) {
        return names.stream().<Resource>map(Topic::new).toList();
    }

    static List<Resource> group(String name) {
        return List.of(new Group(name));
    }

    /** The cluster and its brokers. */
    record Cluster() implements Resource {}

    /** A topic by name. */
    record Topic(String name) implements Resource {}

    /** A topic by ID. */
    record TopicById(TopicId id) implements Resource {}

    /** A consumer group. */
    record Group(String name) implements Resource {}

    /** The name of a transactional producer. */
    record TransactionalId(String name) implements Resource {}
}
