package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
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
