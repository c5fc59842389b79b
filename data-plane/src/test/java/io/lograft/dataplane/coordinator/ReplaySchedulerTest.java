package io.lograft.dataplane.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReplaySchedulerTest {
    private static final long SLICE_MS = 5;

    private long nowMs;
    private final PolledLoop loop =
            new PolledLoop(new SimNode(new SimScheduler(1), "broker").newDataLoop("data"), () -> nowMs);
    private final ReplayScheduler replays = new ReplayScheduler(loop);
    private final Set<String> leaders = new HashSet<>();
    private final List<String> ran = new ArrayList<>();

    @Test
    void followersTakeTurnsWithOneSlicePerPoll() {
        replay("a", 2);
        replay("b", 2);
        assertPolls("a", "b", "a", "b", "");
        replay("c", 1);
        assertPolls("c", "");
    }

    @Test
    void aReplicaThatIsElectedWhileItWaitsComesFirst() {
        replay("a", 2);
        replay("b", 1);
        replay("c", 2);
        assertPolls("a");
        leaders.add("c");
        assertPolls("c", "c", "b", "a", "");
    }

    @Test
    void theLowestRankFinishesFirst() {
        leaders.addAll(Set.of("a", "b"));
        replay("a", 3);
        replay("b", 2);
        assertPolls("b", "b", "a", "a", "a", "");
    }

    @Test
    void aTurnLastsAsLongAsItWaitedUpToALimit() {
        replay("a", 100);
        nowMs += 10;
        assertPolls("a,a", "a");
        nowMs += 1_000;
        assertPolls("a,a,a,a", "a");
    }

    private void replay(String replica, int slices) {
        if (slices > 0) {
            replays.enqueue(() -> leaders.contains(replica) ? slices : Long.MAX_VALUE, () -> {
                nowMs += SLICE_MS;
                ran.add(replica);
                replay(replica, slices - 1);
            });
        }
    }

    private void assertPolls(String... expected) {
        for (String replica : expected) {
            loop.poll();
            assertEquals(replica, String.join(",", ran));
            ran.clear();
        }
    }
}
