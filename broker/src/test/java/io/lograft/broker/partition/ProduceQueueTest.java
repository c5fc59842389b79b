package io.lograft.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.metadata.ImageHints;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.RecordingChain;
import io.lograft.broker.request.RequestChain;
import io.lograft.broker.request.Resource;
import io.lograft.broker.transaction.StepsOnly;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.api.TransactionalProduce;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.internal.v1.PartitionStart;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.internal.v1.TransactionStep;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProduceQueueTest {
    private static final TopicId OPEN = new TopicId(1, 1);
    private static final TopicId SECRET = new TopicId(2, 2);

    private final SimScheduler scheduler = new SimScheduler(1);
    private final EventLoop loop = new SimNode(scheduler, "node").newLoop("data");
    private final List<String> replies = new ArrayList<>();
    private final List<Integer> appended = new ArrayList<>();
    private final List<TransactionalProduce> unanswered = new ArrayList<>();
    private final Coordinator coordinator = new Coordinator();
    private int drains;

    private final RequestChain chain = new RecordingChain(
                    RecordingChain.denying(new Resource.TopicById(SECRET), new Resource.TransactionalId("foreign")),
                    Quotas.UNLIMITED)
            .chain;
    private final MemoryPool memory = chain.memory().produce();
    private final ProduceQueue queue = new ProduceQueue(
            chain,
            dataPlane(),
            new ImageHints(() -> ClusterImage.EMPTY),
            coordinator,
            ProduceCheck.NONE,
            loop,
            () -> drains++);

    private static final class Coordinator implements StepsOnly {
        final List<TransactionStep> steps = new ArrayList<>();
        TransactionResponse answer = TransactionResponses.DONE;

        @Override
        public void send(TransactionStep step, EventLoop loop, Consumer<TransactionResponse> reply) {
            steps.add(step);
            loop.execute(() -> reply.accept(answer));
        }
    }

    /** Takes batches, and refuses every other call. */
    private DataPlane dataPlane() {
        return (DataPlane) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataPlane.class}, (self, method, arguments) -> {
                    assertEquals("produce", method.getName());
                    appended.add(((TopicIdPartition) arguments[0]).partition());
                    unanswered.add((TransactionalProduce) arguments[5]);
                    return null;
                });
    }

    private ProduceQueue.Batch batch(@Nullable TopicId topic, int partition, int bytes) {
        TopicIdPartition id = topic == null ? null : new TopicIdPartition(topic, partition);
        return new ProduceQueue.Batch(id, 0, ByteBuffer.allocate(bytes), new ProduceReply() {
            @Override
            public void onAppended(long baseOffset) {
                replies.add(partition + " at " + baseOffset);
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint leader) {
                replies.add(partition + " " + error);
            }
        });
    }

    private void submit(ProduceQueue.@Nullable Transaction transaction, ProduceQueue.Batch... batches) {
        loop.execute(() -> queue.submit(RecordingChain.ALICE, transaction, Acks.ALL, 1_000, List.of(batches)));
        scheduler.run();
    }

    /** Verifies the batches in one turn of the loop, each with the producer epoch at its index. */
    private List<ErrorCode> verify(int... epochs) {
        List<ErrorCode> results = new ArrayList<>();
        loop.execute(() -> IntStream.range(0, epochs.length)
                .forEach(i -> unanswered
                        .get(i)
                        .verify(
                                7,
                                (short) epochs[i],
                                PartitionStart.newBuilder().setPartition(i).build(),
                                response -> results.add(TransactionResponses.code(response)))));
        scheduler.run();
        return results;
    }

    @Test
    void thePartitionsOfARequestFailSeparatelyAndEachReturnsItsMemory() {
        submit(null, batch(SECRET, 0, 500), batch(null, 1, 500), batch(OPEN, 2, 500), batch(OPEN, 3, 700));
        assertEquals(List.of(2, 3), appended);
        assertEquals(1_200, memory.usedBytes());
        unanswered.get(0).onAppended(42);
        assertEquals(700, memory.usedBytes());
        unanswered.get(1).onError(ErrorCode.NOT_LEADER, "", LeaderHint.UNKNOWN);
        assertEquals(0, memory.usedBytes());
        assertEquals(List.of("0 NOT_ALLOWED", "1 INVALID_REQUEST", "2 at 42", "3 NOT_LEADER"), replies);
    }

    @Test
    void aDeniedTransactionalIdRefusesEveryPartition() {
        submit(new ProduceQueue.Transaction("foreign", true), batch(OPEN, 0, 500), batch(OPEN, 1, 500));
        assertEquals(List.of("0 NOT_ALLOWED", "1 NOT_ALLOWED"), replies);
        assertEquals(List.of(), appended);
    }

    @Test
    void aSmallRequestDoesNotOvertakeOneThatWaitsForMemory() {
        submit(null, batch(OPEN, 0, 2_000));
        submit(null, batch(OPEN, 1, 2_000));
        submit(null, batch(OPEN, 2, 300));
        assertEquals(List.of(0), appended);
        assertTrue(queue.isWaiting());

        unanswered.get(0).onAppended(0);
        scheduler.run();
        assertEquals(List.of(0, 1, 2), appended);
        assertFalse(queue.isWaiting());
        assertEquals(1, drains);
    }

    @Test
    void memoryThatIsGrantedAsTheConnectionClosesIsReturned() {
        submit(null, batch(OPEN, 0, 2_000));
        submit(null, batch(OPEN, 1, 2_000));
        loop.execute(() -> {
            unanswered.get(0).onAppended(0);
            queue.close();
        });
        scheduler.run();
        assertEquals(List.of(0), appended);
        assertEquals(0, memory.usedBytes());
        assertEquals(0, drains);
    }

    @Test
    void aTransactionalBatchNeedsATransactionalId() {
        submit(null, batch(OPEN, 0, 500));
        assertEquals(List.of(ErrorCode.INVALID_BATCH), verify(0));
        assertEquals(List.of(), coordinator.steps);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theCoordinatorIsAskedOncePerProducerEpoch(boolean addsPartitions) {
        submit(
                new ProduceQueue.Transaction("own", addsPartitions),
                batch(OPEN, 0, 500),
                batch(OPEN, 1, 500),
                batch(OPEN, 2, 500));
        assertEquals(List.of(ErrorCode.NONE, ErrorCode.NONE, ErrorCode.NONE), verify(5, 4, 5));
        assertEquals(
                List.of(2, 1),
                coordinator.steps.stream()
                        .map(step -> step.getAdd().getPartitionsCount())
                        .toList());
        assertEquals(!addsPartitions, coordinator.steps.get(0).getAdd().getVerifyOnly());
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_COORDINATOR, TRANSACTION_PENDING",
        "UNREACHABLE, TRANSACTION_PENDING",
        "THROTTLED, THROTTLED",
        "NOT_ALLOWED, NOT_ALLOWED"
    })
    void aMissingCoordinatorIsNotReportedAsAFaultOfTheLeader(ErrorCode answer, ErrorCode shown) {
        coordinator.answer = TransactionResponses.refused(answer, "");
        submit(new ProduceQueue.Transaction("own", true), batch(OPEN, 0, 500));
        assertEquals(List.of(shown), verify(0));
    }
}
