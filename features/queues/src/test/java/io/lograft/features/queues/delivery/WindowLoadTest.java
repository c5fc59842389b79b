package io.lograft.features.queues.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.coordinator.ShareStates;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.OffsetQuery;
import io.lograft.dataplane.api.OffsetReply;
import io.lograft.features.queues.window.StoredWindows;
import io.lograft.features.queues.window.Window;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.internal.v1.ShareState;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a new leader resumes a queue that has finished another log. A log is written as the leader epoch of each record. */
class WindowLoadTest {
    private static final int LEADER_EPOCH = 99;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final EventLoop loop = new SimNode(scheduler, "node").newLoop("data");
    private ShareState stored = ShareState.getDefaultInstance();

    @ParameterizedTest
    @CsvSource({
        "33555, 335556, 5",
        "33555, 335666, 3",
        "33555, 336666, 2",
        "33555, 333366, 2",
        "33455, 333366, 2",
        "33355, 334466, 2",
        "11335, 122446, 1",
        "55555, 333366, 0"
    })
    void itResumesAtTheFirstRecordThatDiffers(String finished, String log, long expected) {
        finish(finished);
        assertEquals(expected, load(log).startOffset());
    }

    @Test
    void aLostEpochDoesNotRewindTheQueueAgain() {
        finish("33555");
        finish("3333");
        assertEquals(4, load("333366").startOffset());
    }

    @Test
    void theLastSixteenEpochsAreStored() {
        String twenty = IntStream.range(0, 20)
                .mapToObj(epoch -> Character.toString('0' + epoch))
                .collect(Collectors.joining());
        finish(twenty);
        assertEquals(16, StoredWindows.parse(stored.getClaim()).getEpochsCount());
        assertEquals(20, load(twenty).startOffset());
        assertEquals(5, load("01234444").startOffset());
    }

    @Test
    void withoutACommonEpochNoRecordIsSkipped() {
        finish(IntStream.range(0, 20)
                .mapToObj(epoch -> Character.toString('0' + epoch))
                .collect(Collectors.joining()));
        assertEquals(0, load("01111111").startOffset());

        // The list is no longer full after a truncation, but still lacks the oldest epochs.
        finish("012345");
        assertEquals(0, load("01111111").startOffset());
    }

    @Test
    void oneWindowOfANodeSearchesForTheStartOfATopicUntilItCloses() {
        QueueStarts starts = new QueueStarts();
        LoopQueues here = new LoopQueues(
                new QueueNode(
                        null, null, null, null, new NodeMemory(4_000, 4_000, 4_000, 4_000), null, null, null, starts),
                loop);
        QueueLeadership first = new QueueLeadership(here, "jobs", new TopicIdPartition(new TopicId(1, 1), 0), 0);
        QueueLeadership second = new QueueLeadership(here, "jobs", new TopicIdPartition(new TopicId(1, 1), 1), 0);
        QueueLeadership otherQueue = new QueueLeadership(here, "mail", first.id, 0);
        assertEquals(
                List.of(true, false, true, true),
                Stream.of(first, second, otherQueue, first)
                        .map(starts::takeTurn)
                        .toList());
        first.end();
        assertEquals(
                List.of(true, false),
                Stream.of(second, first).map(starts::takeTurn).toList());
    }

    private void finish(String log) {
        Window window = load(log);
        for (long offset = window.scanOffset(); offset < log.length(); offset++) {
            window.beginBatch(offset, offset + 1, 100, false);
            window.skipTo(offset + 1);
            window.endBatch(log.charAt((int) offset) - '0');
        }
        stored = ShareState.newBuilder()
                .setOffset(window.startOffset())
                .setClaim(ShareClaim.newBuilder()
                        .setWindow(window.store(1, true).build().toByteString()))
                .build();
    }

    private Window load(String log) {
        ShareStates coordinator = (step, on, reply) -> reply.accept(ShareStates.Reply.of(stored));
        QueueNode node = new QueueNode(
                leaderOf(log),
                new MetadataView(loop),
                coordinator,
                null,
                new NodeMemory(1 << 20, 1 << 20, 1 << 20, 1 << 20),
                new AtomicInteger(),
                new AtomicLong(),
                new AtomicLong(),
                new QueueStarts());
        QueueLeadership led = new QueueLeadership(
                new LoopQueues(node, loop), "jobs", new TopicIdPartition(new TopicId(1, 1), 0), LEADER_EPOCH);
        List<Window> loaded = new ArrayList<>();
        loop.execute(new WindowLoad(led, bytes -> true, (window, claim) -> loaded.add(window), () -> {})::start);
        scheduler.runFor(100);
        assertEquals(1, loaded.size());
        return loaded.get(0);
    }

    private static DataPlane leaderOf(String log) {
        return (DataPlane) Proxy.newProxyInstance(
                DataPlane.class.getClassLoader(), new Class<?>[] {DataPlane.class}, (self, method, arguments) -> {
                    assertEquals("listOffset", method.getName());
                    OffsetQuery query = (OffsetQuery) arguments[2];
                    int asked = query.equals(OffsetQuery.LATEST) ? LEADER_EPOCH : query.epoch();
                    int end = (int)
                            log.chars().filter(epoch -> epoch - '0' <= asked).count();
                    ((OffsetReply) arguments[3]).onOffset(end, -1, end == 0 ? asked : log.charAt(end - 1) - '0');
                    return null;
                });
    }
}
