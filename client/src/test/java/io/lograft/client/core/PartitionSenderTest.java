package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Address;
import io.lograft.base.Backoff;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.v1.Acks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PartitionSenderTest implements PartitionSender.Outcomes, RecordCallback {
    private static final long DELIVERY_MS = 1_000;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimNode node = new SimNode(scheduler, "client");
    private final ProducerSettings settings = new ProducerSettings(
            400,
            0,
            1 << 20,
            1 << 20,
            DELIVERY_MS,
            500,
            5,
            Acks.ACKS_ALL,
            false,
            Compression.NONE,
            0,
            new Backoff(20, 20));
    private final Accumulator accumulator = new Accumulator(settings, null, node.clock(), node.rng("sticky"), () -> {});
    private final TopicView topic =
            new TopicView(new TopicId(1, 2), "flights", List.of(StickyPartitionsTest.view(0, true)), Map.of(), 1);
    private final List<ErrorCode> failures = new ArrayList<>();
    private long requests;
    private ProducerBatch lastSent;

    @Test
    void withoutIdempotenceSendingResumesWhenTheLastAwaitedBatchExpires() {
        append();
        PartitionSender sender = new PartitionSender(
                accumulator.takeSignalled().get(0), settings, accumulator, spent -> null, node.rng("backoff"), this);
        ProduceConnection connection = new ProduceConnection(1, new Address("broker", 9092), null);
        sender.onSent(sender.next(nowMs()), 1, 0, nowMs(), connection);
        append();
        sender.onSent(sender.next(nowMs()), 2, 0, nowMs(), connection);
        sender.onRefused(1, new LograftException(ErrorCode.THROTTLED, "busy"), true, 0, nowMs());

        scheduler.runFor(DELIVERY_MS);
        sender.expire(nowMs());
        assertEquals(List.of(ErrorCode.TIMED_OUT, ErrorCode.UNKNOWN_OUTCOME), failures);

        append();
        scheduler.runFor(100);
        assertNotNull(sender.next(nowMs()));
    }

    /** The leader remembers five batches, and must still know the oldest if that is sent again. */
    @Test
    void thePartsOfASplitBatchCountTowardsTheWindow() {
        PartitionSender sender = merging(Acks.ACKS_ALL);
        long oldest = sendNext(sender);
        long tooLarge = sendNext(sender);
        sender.onRefused(tooLarge, new LograftException(ErrorCode.BATCH_TOO_LARGE, "lowered"), false, 0, nowMs());
        sender.onRefused(oldest, new LograftException(ErrorCode.UNKNOWN_OUTCOME, "slow"), true, 0, nowMs());

        oldest = sendNext(sender);
        for (int i = 0; i < 4; i++) {
            sender.onAcknowledged(sendNext(sender), 0, nowMs());
        }
        assertNull(sender.next(nowMs()));
        sender.onAcknowledged(oldest, 0, nowMs());
        assertNotNull(sender.next(nowMs()));
        assertEquals(List.of(), failures);
    }

    @Test
    void anAcknowledgedPartProvesThatALostAttemptOfTheWholeWasNotWritten() {
        PartitionSender sender = merging(Acks.ACKS_ALL);
        List<ProducerBatch> parts = splitAfterALostResponse(sender);
        refuseTheSecondPart(sender);

        assertEquals(List.of(ErrorCode.INVALID_BATCH), failures);
        assertSame(parts.get(2), sender.next(nowMs()));
        assertEquals(0, parts.get(2).baseSequence());
    }

    /** The next leader may have the whole batch instead of the part. */
    @Test
    void aPartThatOnlyTheLeaderHasProvesNothing() {
        PartitionSender sender = merging(Acks.ACKS_LEADER);
        List<ProducerBatch> parts = splitAfterALostResponse(sender);
        refuseTheSecondPart(sender);

        assertEquals(parts.size() - 2, Collections.frequency(failures, ErrorCode.UNKNOWN_OUTCOME));
    }

    @Test
    void withoutAnAcknowledgedPartTheOthersAreUnknown() {
        PartitionSender sender = merging(Acks.ACKS_ALL);
        List<ProducerBatch> parts = splitAfterALostResponse(sender);
        refuse(sender, sendNext(sender), ErrorCode.INVALID_BATCH);

        assertEquals(parts.size() - 1, Collections.frequency(failures, ErrorCode.UNKNOWN_OUTCOME));
    }

    @Test
    void aPartWhoseOwnResponseIsLostStaysUncertain() {
        PartitionSender sender = merging(Acks.ACKS_ALL);
        List<ProducerBatch> parts = splitAfterALostResponse(sender);
        sendNext(sender);
        sendNext(sender);
        sender.onLost("the stream broke", true, nowMs());
        sender.onAcknowledged(sendNext(sender), 0, nowMs());

        assertTrue(parts.get(1).isUncertain());
        assertFalse(parts.get(2).isUncertain());
    }

    private List<ProducerBatch> splitAfterALostResponse(PartitionSender sender) {
        sendNext(sender);
        List<ProducerBatch> parts = lastSent.parts();
        assertTrue(parts.size() > 3);
        sender.onLost("the stream broke", true, nowMs());
        refuse(sender, sendNext(sender), ErrorCode.INVALID_BATCH);
        return parts;
    }

    /** The refusals overtake the acknowledgement of the first part, which waits for the replicas. */
    private void refuseTheSecondPart(PartitionSender sender) {
        long first = sendNext(sender);
        long second = sendNext(sender);
        long third = sendNext(sender);
        refuse(sender, second, ErrorCode.INVALID_BATCH);
        refuse(sender, third, ErrorCode.OUT_OF_ORDER_SEQUENCE);
        sender.onAcknowledged(first, 0, nowMs());
        scheduler.runFor(100);
    }

    private void refuse(PartitionSender sender, long request, ErrorCode code) {
        sender.onRefused(request, new LograftException(code, "refused"), false, 0, nowMs());
    }

    /** A sender with a backlog, whose next batches are merged. */
    private PartitionSender merging(Acks acks) {
        ProducerSettings merging = new ProducerSettings(
                100,
                0,
                1 << 20,
                1 << 20,
                DELIVERY_MS,
                30_000,
                5,
                acks,
                true,
                Compression.NONE,
                0,
                new Backoff(20, 20),
                1_000);
        Accumulator backlog = new Accumulator(merging, null, node.clock(), node.rng("merging"), () -> {});
        for (int i = 0; i < 500; i++) {
            assertTrue(backlog.tryAppend(topic, 0, 1, null, new byte[50], List.of(), this));
        }
        PartitionSender sender = new PartitionSender(
                backlog.takeSignalled().get(0),
                merging,
                backlog,
                spent -> new ProducerIdentity(spent == null ? 1 : spent.id() + 1, (short) 0),
                node.rng("backoff"),
                this);
        for (int i = 0; i < 30; i++) {
            sender.onAcknowledged(sendNext(sender), 0, nowMs());
        }
        return sender;
    }

    private long sendNext(PartitionSender sender) {
        lastSent = sender.next(nowMs());
        sender.onSent(lastSent, ++requests, 0, nowMs(), new ProduceConnection(1, new Address("broker", 9092), null));
        return requests;
    }

    private void append() {
        assertTrue(accumulator.tryAppend(topic, 0, 1, null, new byte[10], List.of(), this));
    }

    private long nowMs() {
        return node.clock().monotonicMs();
    }

    @Override
    public void failed(ProducerBatch batch, LograftException why) {
        failures.add(why.code());
    }

    @Override
    public void acknowledged(ProducerBatch batch, long baseOffset) {}

    @Override
    public void onAcknowledged(TopicPartition partition, long offset) {}

    @Override
    public void onFailed(LograftException why) {}
}
