package io.lograft.dataplane.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.sim.SimFailure;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.coordinator.Accounts.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeadingShardTest {
    private static final int MAX_BATCH_BYTES = 2_000;
    private static final Operation<Map<String, Entry>, Long> TRANSFER =
            Accounts.transfer("client", "account 1", "account 2", 5);

    private final SimScheduler scheduler = new SimScheduler(1);
    private final EventLoop loop = new SimNode(scheduler, "broker").newDataLoop("data");
    private final List<String> events = new ArrayList<>();
    private final MemoryPartition<Map<String, Entry>> partition =
            new MemoryPartition<>(new Host(), 3, loop, MAX_BATCH_BYTES);

    @BeforeEach
    void lead() {
        partition.lead();
        scheduler.run();
        events.clear();
    }

    @Test
    void answersOnceCommittedAndInOrder() {
        partition.holdCommits();
        submit("a", TRANSFER);
        submit("b", Accounts.read("account 2"));
        submit("c", TRANSFER);
        scheduler.run();
        assertEquals(List.of(), events);
        partition.commit();
        scheduler.run();
        assertEquals(List.of("a: 1", "b: 5", "c: 2", "committed"), events);
        assertEquals(6, partition.endOffset());
    }

    @Test
    void whatIsDecidedWhileABatchIsUncommittedSharesTheNext() {
        partition.holdCommits();
        submit("a", TRANSFER);
        scheduler.run();
        submit("b", TRANSFER);
        scheduler.run();
        submit("c", TRANSFER);
        submit("d", Accounts.read("account 2"));
        partition.commit();
        scheduler.run();
        assertEquals(List.of("a: 1", "committed", "b: 2", "c: 3", "d: 15", "committed"), events);
    }

    @Test
    void aReadIsAnsweredAtOnceIfNothingIsUnderWay() {
        submit("a", Accounts.read("account 2"));
        scheduler.step();
        assertEquals(List.of("a: 0"), events);
    }

    @Test
    void aRefusedAppendTakesEverythingBackThatWasDecidedOnIt() {
        partition.refuseAppends(ErrorCode.NOT_ENOUGH_REPLICAS);
        submit("a", TRANSFER);
        submit("b", Accounts.read("account 2"));
        scheduler.run();
        assertEquals(List.of("a: NOT_ENOUGH_REPLICAS", "b: NOT_ENOUGH_REPLICAS"), events);
        partition.refuseAppends(ErrorCode.NONE);
        submit("c", Accounts.read("account 2"));
        scheduler.run();
        assertEquals("c: 0", events.get(2));
    }

    @Test
    void waitersOfAnEndedLeadershipLearnNothingOfTheOutcome() {
        partition.holdCommits();
        submit("a", TRANSFER);
        scheduler.run();
        submit("b", TRANSFER);
        partition.endLeadership(ErrorCode.NOT_LEADER);
        scheduler.run();
        assertEquals(List.of("a: UNKNOWN_OUTCOME", "b: UNKNOWN_OUTCOME", "ended: NOT_LEADER"), events);
    }

    @Test
    void theNextLeaderGoesOnFromTheLog() {
        submit("a", TRANSFER);
        scheduler.run();
        partition.endLeadership(ErrorCode.NOT_LEADER);
        partition.lead();
        submit("b", TRANSFER);
        scheduler.run();
        assertEquals("b: 2", events.get(events.size() - 2));
        assertEquals(10, Accounts.valueOf(partition.replayed(), "account 2"));
        assertEquals(partition.replayed(), partition.replayedCompacted());
    }

    @Test
    void anOverdueBatchCountsWhenItIsCommittedAfterAll() {
        partition.holdCommits();
        submit("a", TRANSFER);
        scheduler.run();
        submit("b", TRANSFER);
        partition.timeOut();
        scheduler.run();
        submit("c", Accounts.read("account 2"));
        scheduler.run();
        submit("d", TRANSFER);
        scheduler.run();
        assertEquals(List.of("a: UNKNOWN_OUTCOME", "b: NOT_ENOUGH_REPLICAS", "c: 0", "d: NOT_ENOUGH_REPLICAS"), events);
        partition.commit();
        scheduler.run();
        submit("e", TRANSFER);
        scheduler.run();
        assertEquals(List.of("committed", "e: 2", "committed"), events.subList(4, 7));
    }

    @Test
    void anOperationThatFitsNoBatchChangesNothing() {
        submit("a", writes(MAX_BATCH_BYTES));
        submit("b", Accounts.read("account 1"));
        scheduler.run();
        assertEquals(List.of("a: REQUEST_TOO_LARGE", "b: 0"), events);
        assertEquals(0, partition.endOffset());
    }

    @Test
    void whatIsUnderWayIsBounded() {
        partition.holdCommits();
        submit("a", writes(1_500));
        scheduler.run();
        submit("b", writes(1_500));
        submit("c", writes(1_500));
        submit("d", writes(1_500));
        partition.commit();
        scheduler.run();
        assertEquals(
                List.of("a: 1500", "committed", "b: 1500", "committed", "c: 1500", "d: THROTTLED", "committed"),
                events);
    }

    @Test
    void anOperationThatThrowsChangesNothing() {
        submit("a", (image, nowMs) -> {
            throw new IllegalStateException("a defect");
        });

        // A node survives it, but a simulation must not.
        SimFailure failure = assertThrows(SimFailure.class, scheduler::run);
        scheduler.run();

        assertEquals("a defect", failure.getCause().getCause().getMessage());
        assertEquals(List.of("a: UNKNOWN"), events);
    }

    @Test
    void anAnswerMaySubmitMore() {
        loop.execute(() -> partition.shard().submit(TRANSFER, new Recorded<>("a") {
            @Override
            public void onReply(Long answer) {
                super.onReply(answer);
                partition.shard().submit(Accounts.read("account 2"), new Recorded<>("c"));
            }
        }));
        submit("b", Accounts.read("account 2"));
        scheduler.run();
        assertEquals(List.of("a: 1", "b: 5", "c: 5", "committed"), events);
    }

    @Test
    void theStandInRefusesMisuse() {
        AssertionError offLoop =
                assertThrows(AssertionError.class, () -> partition.shard().committed());
        assertTrue(offLoop.getMessage().contains("off its loop"));
    }

    private static Operation<Map<String, Entry>, Integer> writes(int bytes) {
        return (image, nowMs) -> new Decision<>(List.of(new StateRecord(new byte[] {'x'}, new byte[bytes])), bytes);
    }

    private <T> void submit(String name, Operation<Map<String, Entry>, T> operation) {
        loop.execute(() -> partition.shard().submit(operation, new Recorded<>(name)));
    }

    private class Recorded<T> implements GroupReply<T> {
        private final String name;

        Recorded(String name) {
            this.name = name;
        }

        @Override
        public void onReply(T answer) {
            events.add(name + ": " + answer);
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint coordinator) {
            events.add(name + ": " + error);
        }
    }

    private final class Host implements ShardHost<Map<String, Entry>> {
        @Override
        public StateMachine<Map<String, Entry>> stateMachine() {
            return new Accounts();
        }

        @Override
        public Tenant lead(Shard<Map<String, Entry>> shard, EventLoop ownLoop) {
            return new Tenant() {
                @Override
                public void onCommitted() {
                    events.add("committed");
                }

                @Override
                public void onEnd(ErrorCode error, String message, LeaderHint leader) {
                    events.add("ended: " + error);
                }
            };
        }
    }
}
