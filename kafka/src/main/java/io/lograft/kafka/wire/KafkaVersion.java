package io.lograft.kafka.wire;

/** The Kafka release whose protocol is served, as tools derive it from configs and features. */
public final class KafkaVersion {
    /** Its {@code metadata.version}. */
    public static final String METADATA = "4.3-IV0";

    /** The feature level that stands for {@link #METADATA}. */
    public static final int METADATA_LEVEL = 30;

    private KafkaVersion() {}
}
