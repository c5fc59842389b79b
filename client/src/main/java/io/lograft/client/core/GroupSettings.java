package io.lograft.client.core;

import io.lograft.base.Backoff;

/**
 * How a member presents itself to its group; the API documents and validates the options.
 *
 * @param group the group's name
 * @param instanceId names a place in the group that outlives the process; empty for none
 * @param clientId how the application names itself
 * @param rack failure domain; empty if none
 * @param assignor the one that it prefers; empty for none
 * @param sessionTimeoutMs after so long without a sign of life the member is out of the group
 * @param rebalanceTimeoutMs how long it may take to give up what is taken away
 * @param retryBackoff between attempts to reach the coordinator
 * @param clientHost address of the subscriber for which a gateway joins; empty otherwise
 */
public record GroupSettings(
        String group,
        String instanceId,
        String clientId,
        String rack,
        String assignor,
        int sessionTimeoutMs,
        int rebalanceTimeoutMs,
        Backoff retryBackoff,
        String clientHost) {
    /** For a member that joins for itself. */
    public GroupSettings(
            String group,
            String instanceId,
            String clientId,
            String rack,
            String assignor,
            int sessionTimeoutMs,
            int rebalanceTimeoutMs,
            Backoff retryBackoff) {
        this(group, instanceId, clientId, rack, assignor, sessionTimeoutMs, rebalanceTimeoutMs, retryBackoff, "");
    }

    /** Whether the member's place outlives it. */
    boolean isStatic() {
        return !instanceId.isEmpty();
    }
}
