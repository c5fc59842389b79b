package io.lograft.server.metrics;

/** A part of the reference page. */
public enum MetricSection {
    NODE("The node and its cluster"),
    REPLICATION("Partitions and replication"),
    TRAFFIC("Traffic"),
    TOPICS(
            "Topics",
            "Of the topics with a replica on the node; `metrics.topics.max` of them. What is said of led partitions is left out"
                    + " where the node leads none."),
    PARTITIONS("Single partitions", "Only with `metrics.partitions=true`."),
    REQUESTS("Requests"),
    STORAGE("Storage"),
    MEMORY("Memory", "Reported by brokers. [Sizing](sizing.md) describes the pools."),
    CONTROLLER("Controller", "By the nodes with the role `controller`. One of them is the active controller."),
    RAFT("Raft", "By the nodes with the role `controller`: the quorum that keeps the metadata."),
    GROUPS(
            "Consumer groups",
            "By the node that coordinates the group. Members and lag are looked at every ten seconds;"
                    + " `group.lag.series.max` lines of each lag are shown."),
    GATEWAY("Gateway"),
    PROCESS("Java and the process", "Most of them are Micrometer's, under its names.");

    private final String title;
    private final String note;

    MetricSection(String title) {
        this(title, "");
    }

    MetricSection(String title, String note) {
        this.title = title;
        this.note = note;
    }

    public String title() {
        return title;
    }

    /** What holds for all of its metrics; may be empty. */
    public String note() {
        return note;
    }
}
