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
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.RecordingChain;
import io.lograft.broker.request.RequestChain;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.dataplane.api.OffsetReply;
import io.lograft.features.queues.window.Limit;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.internal.v1.ShareState;
import io.lograft.proto.metadata.v1.FeatureLevelRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.NewPartition;
import io.lograft.proto.metadata.v1.PartitionsRecord;
import io.lograft.proto.metadata.v1.TopicRecord;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which records a fetch delivers after it has waited. Each of two partitions has one record. */
class ShareFetchTest {
    private static final TopicId TOPIC = new TopicId(1, 1);
    private static final int BYTES = 1 << 16;

    /** A fetch gathers for this long, so that all its windows are open when it takes records. */
    private static final long TAKEN_MS = 200;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final EventLoop loop = new SimNode(scheduler, "node").newLoop("data");
    private final NodeMemory memory = new NodeMemory(1 << 20, 1 << 20, 1 << 20, 1 << 20);
    private final Partition first = new Partition(0);
    private final Partition second = new Partition(1);
    private final Queues queues = queues();
    private final ShareSession session = queues.open("jobs", 0, loop);

    private long mostConnectionBytes;

    /** A partition's log, and its state at the coordinator. */
    private final class Partition {
        final TopicIdPartition id;
        long readMs;
        long replyMs;
        boolean claimedByAnother;
        int storedPages;

        Partition(int index) {
            id = new TopicIdPartition(TOPIC, index);
        }

        FetchSubscription subscribe(long offset) {
            return new FetchSubscription() {
                @Override
                public void read(int maxBytes, Reader reader) {
                    if (offset == 0) {
                        BatchBuilder batch = new BatchBuilder(128, BYTES);
                        batch.tryAppend(0, null, null, List.of());
                        loop.schedule(
                                // Only the scan of a window reads every batch again.
                                reader.readsAgain(0) ? 0 : readMs,
                                () -> reader.onBatches(List.of(batch.build(-1, (short) -1, -1)), 1, 1, 0));
                    }
                }

                @Override
                public void close() {}
            };
        }

        void store(ShareState state, Consumer<ShareStates.Reply> reply) {
            ShareStates.Reply response = claimedByAnother
                    ? ShareStates.Reply.refused(ErrorCode.FENCED_LEADER_EPOCH, "")
                    : ShareStates.Reply.of(withPage(state));
            loop.schedule(replyMs, () -> reply.accept(response));
        }

        /** Each response has the next page, which takes a tenth of the pool. */
        private ShareState withPage(ShareState state) {
            ShareState.Builder stored = state.toBuilder();
            if (state.getPagesFrom() < storedPages) {
                stored.getClaimBuilder()
                        .addPagesBuilder()
                        .setId(state.getPagesFrom())
                        .setKeys(ByteString.copyFrom(new byte[100 << 10]));
            }
            mostConnectionBytes =
                    Math.max(mostConnectionBytes, memory.connections().bytesInFlight());
            return stored.build();
        }
    }

    private Partition partition(int index) {
        return index == 0 ? first : second;
    }

    private Queues queues() {
        ShareStates coordinator =
                (step, on, reply) -> partition(step.getPartition()).store(step, reply);
        RecordingChain audit = new RecordingChain(RecordingChain.denying(), Quotas.UNLIMITED);
        RequestChain chain = new RequestChain(RecordingChain.denying(), Quotas.UNLIMITED, memory, audit, audit);
        return new Queues(chain, dataPlane(), metadata(), coordinator, null);
    }

    private DataPlane dataPlane() {
        return (DataPlane) Proxy.newProxyInstance(
                DataPlane.class.getClassLoader(),
                new Class<?>[] {DataPlane.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "brokerId" -> 1;
                    case "loopOf" -> loop;
                    case "subscribe" ->
                        partition(((TopicIdPartition) arguments[0]).partition()).subscribe((long) arguments[2]);
                    case "listOffset" -> {
                        ((OffsetReply) arguments[3]).onOffset(1, -1, 0);
                        yield null;
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private MetadataView metadata() {
        ByteString topic = ByteString.copyFrom(TOPIC.toBytes());
        NewPartition.Builder led =
                NewPartition.newBuilder().addReplicas(1).addIsr(1).setLeader(1);
        List<MetadataRecord> records = List.of(
                MetadataRecord.newBuilder()
                        .setFeatureLevel(FeatureLevelRecord.newBuilder().setLevel(FeatureLevel.QUEUES))
                        .build(),
                MetadataRecord.newBuilder()
                        .setTopic(TopicRecord.newBuilder().setTopicId(topic).setName("work"))
                        .build(),
                MetadataRecord.newBuilder()
                        .setPartitions(PartitionsRecord.newBuilder()
                                .setTopicId(topic)
                                .addPartitions(led)
                                .addPartitions(led))
                        .build());
        MetadataView view = new MetadataView(loop);
        view.publish(ImageDelta.between(view.image(), view.image().apply(records, 1, 1)));
        return view;
    }

    private void start(ShareSession by, List<Partition> from, Consumer<List<TopicIdPartition>> then) {
        by.want(from.stream().map(partition -> partition.id).toList(), List.of());
        by.fetch(by.admit(RecordingChain.ALICE, true), new Limit(10, BYTES, true), BYTES, TAKEN_MS, fetched -> {
            fetched.memory().release();
            // A record that was returned has lost no attempt.
            fetched.parts()
                    .forEach(part -> assertEquals(1, part.records().get(0).count()));
            then.accept(fetched.parts().stream().map(Fetched.Part::id).toList());
        });
    }

    private void assertFetchGets(Partition... expected) {
        List<List<TopicIdPartition>> results = new ArrayList<>();
        loop.execute(() -> start(session, List.of(first, second), results::add));
        scheduler.runFor(8_000);
        assertEquals(List.of(Stream.of(expected).map(partition -> partition.id).toList()), results);
    }

    @AfterEach
    void noMemoryIsLeftReserved() {
        assertEquals(0, memory.responses().usedBytes());
    }

    @Test
    void aLateReplyToAWriteDoesNotProveThatItsLeaderStillLeads() {
        for (Partition partition : List.of(first, second)) {
            loop.schedule(TAKEN_MS - 10, () -> partition.replyMs = 3_000);
            loop.schedule(TAKEN_MS + 1_000, () -> partition.claimedByAnother = true);
        }
        assertFetchGets();
    }

    @Test
    void loadingPagesLeavesRoomForNewConnections() {
        first.storedPages = 20;
        assertFetchGets(second);
        assertEquals(6, mostConnectionBytes / (100 << 10));
    }

    @Test
    void aCheckExpiresWhileTheFetchWaitsForAnotherOne() {
        second.readMs = 600;
        loop.schedule(TAKEN_MS + 500, () -> second.replyMs = 3_000);
        assertFetchGets(second);
        assertFetchGets(first);
    }

    @Test
    void aCoordinatorThatIsAlwaysSlowDoesNotStopDeliveries() {
        loop.schedule(TAKEN_MS - 10, () -> {
            first.replyMs = 1_500;
            second.replyMs = 1_500;
        });
        assertFetchGets(first, second);
    }

    @Test
    void aWindowThatClosesDuringAReadKeepsNoOtherFromDelivering() {
        second.readMs = 1_500;
        loop.schedule(TAKEN_MS + 100, () -> {
            first.claimedByAnother = true;
            // A new worker makes the window check its claim.
            start(queues.open("jobs", 0, loop), List.of(first), delivered -> assertEquals(List.of(), delivered));
        });
        assertFetchGets(second);
    }
}
