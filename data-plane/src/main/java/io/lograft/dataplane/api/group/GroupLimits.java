package io.lograft.dataplane.api.group;

/**
 * What a node takes for groups. A change that would go beyond is refused with a message that names the limit.
 *
 * @param members members of a group
 * @param groups groups of one partition of the internal topic
 * @param stateBytes estimated heap use of the groups that this node coordinates or replicates
 * @param offsetsRetentionMs for how long a group without members keeps its offsets
 * @param classicMembers up to which size Kafka consumers may join a classic group
 * @param consumerMembers up to which size they may join any other group
 * @param keepsOffsets whether offsets outlive their retention while there is room for them, because nobody has set it
 */
public record GroupLimits(
        int members,
        int groups,
        long stateBytes,
        long offsetsRetentionMs,
        KafkaTimeouts kafka,
        int classicMembers,
        int consumerMembers,
        boolean keepsOffsets) {
    /** Topics that a member may name. */
    public static final int TOPICS = 10_000;

    /** Length of a pattern, in UTF-8 bytes. */
    public static final int PATTERN_BYTES = 1_000;

    /** Offsets that a request may commit. */
    public static final int OFFSETS = 10_000;

    /** Length of an offset's metadata, in UTF-8 bytes. */
    public static final int METADATA_BYTES = 4_096;

    /** Characters of a group's name, an instance id or a client id. */
    public static final int NAME_CHARACTERS = 249;

    /** Characters of a member id. */
    public static final int MEMBER_ID_CHARACTERS = 100;

    /**
     * The defaults. With 5,000 members a join still takes milliseconds, and the records of a rebalance fit one batch; who
     * needs more readers than that needs more groups, since a partition has one reader.
     */
    public static final GroupLimits DEFAULTS = new GroupLimits(5_000, 20_000, 128L << 20, 7L * 24 * 60 * 60 * 1_000);

    /** With Kafka's default timeouts. */
    public GroupLimits(int members, int groups, long stateBytes, long offsetsRetentionMs) {
        this(
                members,
                groups,
                stateBytes,
                offsetsRetentionMs,
                KafkaTimeouts.DEFAULTS,
                Integer.MAX_VALUE,
                Integer.MAX_VALUE,
                false);
    }

    /** Every record's key repeats the group's name, so a limit on records per batch is lower for the long names that Kafka allows. */
    public static int scaled(int records, String group) {
        return (int) Math.max(1, (long) records * NAME_CHARACTERS / Math.max(NAME_CHARACTERS, group.length()));
    }
}
