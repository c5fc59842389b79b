package io.lograft.dataplane.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.CatchUpLimits;
import io.lograft.dataplane.api.CatchUpLimits.Limit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CatchUpThrottleTest {
    private static final TopicIdPartition A = new TopicIdPartition(new TopicId(1, 1), 0);
    private static final TopicIdPartition B = new TopicIdPartition(new TopicId(1, 1), 1);
    private static final TopicIdPartition UNLISTED = new TopicIdPartition(new TopicId(1, 1), 2);
    private static final Limit LEADER = Limit.of(1_000, Set.of(A));

    private final CatchUpThrottle throttle = new CatchUpThrottle();

    @BeforeEach
    void sendOneKilobyteUnderBothLimits() {
        throttle.limit(new CatchUpLimits(LEADER, Map.of(2, Limit.of(100, Set.of(A, B)))));
        throttle.paces(A, 2).forEach(rateLimit -> rateLimit.charge(1_000, 0));
    }

    @Test
    void eachReplicaWaitsForTheLimitsThatCoverIt() {
        assertEquals(List.of(1_000L, 10_000L), waits(A, 2));
        assertEquals(List.of(10_000L), waits(B, 2));
        assertEquals(List.of(1_000L), waits(A, 3));
        assertEquals(List.of(), waits(B, 3));
        assertEquals(List.of(), waits(UNLISTED, 2));
    }

    @Test
    void removingOneLimitFreesItsWaitersAndLeavesTheOther() {
        Pace removed = throttle.paces(B, 2).get(0);
        throttle.limit(new CatchUpLimits(LEADER, Map.of()));
        assertEquals(0, removed.waitMs(0));
        assertEquals(List.of(1_000L), waits(A, 2));
    }

    private List<Long> waits(TopicIdPartition id, int follower) {
        return throttle.paces(id, follower).stream()
                .map(rateLimit -> rateLimit.waitMs(0))
                .toList();
    }
}
