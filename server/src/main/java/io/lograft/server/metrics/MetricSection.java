package io.lograft.server.metrics;

/** A part of the reference page. */
public enum MetricSection {
    NODE("Node and cluster"),
    REPLICATION("Partitions and replication"),
    TRAFFIC("Traffic"),
    TOPICS(
            "Topics",
            "Reported for up to `metrics.topics.max` topics with a replica on the node. ISR and lag metrics are omitted"
                    + " if the node leads no partition of the topic."),
    PARTITIONS("Partitions", "Reported only with `metrics.partitions=true`."),
    REQUESTS("Requests"),
    STORAGE("Storage"),
    MEMORY("Memory", "Reported by brokers. [Sizing](../operations/sizing.md) describes the pools."),
    CONTROLLER("Controller", "Reported by nodes with the `controller` role. One of them is the active controller."),
    RAFT("Raft", "Reported by nodes with the `controller` role, which form the metadata quorum."),
    GROUPS(
            "Consumer groups",
            "Reported by the group coordinator. Members and lag are sampled every ten seconds."
                    + " Each lag metric has at most `group.lag.series.max` series."),
    TRANSACTIONS("Transactions"),
    GATEWAY("Gateway"),
    SECURITY("Security", "Reported by nodes with `tls.certificate`."),
    PROCESS("JVM and process", "Most of these come from Micrometer's JVM binders.");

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
