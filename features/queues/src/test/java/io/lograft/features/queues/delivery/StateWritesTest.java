package io.lograft.features.queues.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.coordinator.ShareStates;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.proto.group.v1.ShareClaim;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Which write a delivery and an acknowledgement wait for. */
class StateWritesTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final EventLoop loop = new SimNode(scheduler, "node").newLoop("data");
    private final ArrayDeque<Consumer<ShareStates.Reply>> unanswered = new ArrayDeque<>();
    private final List<String> reported = new ArrayList<>();
    private final StateWrites writes = new StateWrites(
            leadership(),
            ShareClaim.getDefaultInstance(),
            () -> new StateWrites.Content(0, ByteString.EMPTY, List.of(), List.of()),
            refusedHolders -> {},
            () -> {});

    private QueueLeadership leadership() {
        ShareStates coordinator = (step, on, reply) -> unanswered.add(reply);
        QueueNode node = new QueueNode(
                null,
                null,
                coordinator,
                null,
                new NodeMemory(4_000, 4_000, 4_000, 4_000),
                null,
                null,
                null,
                new QueueStarts());
        return new QueueLeadership(new LoopQueues(node, loop), "jobs", new TopicIdPartition(new TopicId(1, 1), 0), 0);
    }

    private void after(long ms, Runnable step) {
        loop.schedule(ms, step);
        scheduler.runFor(ms + 1);
    }

    private void answerAfter(long ms, ShareStates.Reply response) {
        after(ms, () -> unanswered.remove().accept(response));
    }

    private void waitBehindAWrite() {
        after(0, writes::flush);
        after(0, () -> {
            writes.awaitLease(committed -> reported.add("delivery " + committed));
            writes.await(committed -> reported.add("acknowledgement " + committed));
            writes.flushWaiting();
        });
    }

    private void assertBothWaitForTheNextWrite() {
        assertEquals(List.of(), reported);
        answerAfter(200, ShareStates.Reply.of(null));
        assertEquals(List.of("acknowledgement true", "delivery true"), reported);
    }

    @Test
    void onlyADeliveryUsesTheLeaseOfTheWriteInFlight() {
        waitBehindAWrite();
        answerAfter(80, ShareStates.Reply.of(null));
        assertEquals(List.of("delivery true"), reported);
        answerAfter(80, ShareStates.Reply.of(null));
        assertEquals(List.of("delivery true", "acknowledgement true"), reported);
    }

    @Test
    void aSlowWriteGivesNoLease() {
        waitBehindAWrite();
        answerAfter(100, ShareStates.Reply.of(null));
        assertBothWaitForTheNextWrite();
    }

    @Test
    void aFailedWriteGivesNoLease() {
        waitBehindAWrite();
        answerAfter(10, ShareStates.Reply.refused(ErrorCode.UNKNOWN_OUTCOME, "no response"));
        assertBothWaitForTheNextWrite();
    }

    @Test
    void aWriteFromBeforeARecheckGivesNoLease() {
        waitBehindAWrite();
        after(0, writes::recheck);
        answerAfter(10, ShareStates.Reply.of(null));
        assertBothWaitForTheNextWrite();
    }

    @Test
    void aCheckOfTheClaimGivesNoLease() {
        after(0, writes::flush);
        answerAfter(200, ShareStates.Reply.of(null));
        waitBehindAWrite();
        answerAfter(10, ShareStates.Reply.of(null));
        assertBothWaitForTheNextWrite();
    }

    @Test
    void aDeliveryAloneStartsAWriteAndFailsWithTheWindow() {
        after(0, () -> {
            writes.awaitLease(committed -> reported.add("first " + committed));
            writes.flushWaiting();
        });
        assertEquals(1, unanswered.size());
        after(0, () -> {
            writes.awaitLease(committed -> reported.add("second " + committed));
            writes.close();
        });
        assertEquals(List.of("first false", "second false"), reported);
    }
}
