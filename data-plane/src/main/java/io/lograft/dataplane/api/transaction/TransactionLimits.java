package io.lograft.dataplane.api.transaction;

/**
 * A node's options for transactions.
 *
 * @param expirationMs an unused transactional id is removed after this time
 * @param stateBytes for all replicas of the internal topic on the node
 */
public record TransactionLimits(long timeoutMsMax, long expirationMs, long stateBytes) {
    public static final int ID_CHARACTERS = 1_024;
    /** Partitions and groups of one transaction. */
    public static final int PARTICIPANTS = 10_000;

    /** The longest timeout is Flink's default. */
    public static final TransactionLimits DEFAULTS = new TransactionLimits(3_600_000, 7 * 86_400_000L, 32 << 20);
}
