package io.lograft.metadata.ratis;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.metadata.log.TestEntries;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower acknowledges only what it has stored, and a leader commits with any one follower. */
@Tag("integration")
final class RaftReplicationTest {
    private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";

    /** An election would hide a stall, so the timeout is longer than Ratis' longest backoff. */
    private static final RaftOptions OPTIONS =
            new RaftOptions("127.0.0.1", 1, 1_000, 2_000, 20_000, 10_000, 600_000, 5_000);

    private RatisTestQuorum quorum;
    private int leader;
    private int other;
    private int followerId;
    private RaftServer.Division follower;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        quorum = new RatisTestQuorum(directory, 3, OPTIONS);
        leader = TestEntries.applied(quorum, quorum.ids(), "first", "v");
        followerId = leader % 3 + 1;
        other = followerId % 3 + 1;
        follower = (RaftServer.Division) field(quorum.ratis(followerId), "division");
        awaitOnFollower("first");
    }

    @AfterEach
    void stop() {
        List.of(APPEND_ENTRIES, GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST).forEach(CodeInjectionForTesting::remove);
        quorum.close();
    }

    @Test
    void aLongerRetryDuringASlowWriteIsStored() throws Exception {
        try (SlowFollower slow = new SlowFollower()) {
            slow.send(100, 1);
            slow.send(100, 2);
            slow.release(100);
            assertEquals(slow.end.getIndex() + 1, slow.reply().getMatchIndex());
            assertEquals(slow.end.getIndex() + 2, slow.reply().getMatchIndex());
            assertEquals(slow.end.getIndex() + 2, follower.getRaftLog().getFlushIndex());
        }
    }

    @Test
    void aNewLeadersEntryReplacesOneThatWasBeingWritten() throws Exception {
        try (SlowFollower slow = new SlowFollower()) {
            slow.send(100, 1);
            slow.send(101, 1);
            slow.release(101);
            slow.reply();
            assertEquals(AppendResult.SUCCESS, slow.reply().getResult());
            assertEquals(
                    TermIndex.valueOf(101, slow.end.getIndex() + 1),
                    follower.getRaftLog().getLastEntryTermIndex());
        }
    }

    @Test
    void anEntryStoredAfterItsTermEndedIsNotAcknowledged() throws Exception {
        try (SlowFollower slow = new SlowFollower()) {
            slow.send(100, 1);
            slow.release(101);
            AppendEntriesReplyProto reply = slow.reply();
            assertEquals(AppendResult.NOT_LEADER, reply.getResult());
            assertEquals(101, reply.getTerm());
        }
    }

    @Test
    void aHeartbeatMayReferToAnEntryThatWaits() throws Exception {
        try (SlowFollower slow = new SlowFollower()) {
            slow.send(100, 1);
            slow.send(100, 1, TermIndex.valueOf(100, slow.end.getIndex() + 1));
            slow.send(100, 0, TermIndex.valueOf(100, slow.end.getIndex() + 2));
            assertEquals(AppendResult.SUCCESS, slow.reply().getResult());
        }
    }

    @Test
    void entriesWaitAtTheLeaderWhileAFollowerSyncs() throws Exception {
        CompletableFuture<Void> sync = new CompletableFuture<>();
        AtomicInteger requests = new AtomicInteger();
        long beganNs = System.nanoTime();
        try {
            holdWrites(sync);
            CodeInjectionForTesting.put(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST, (local, remote, arguments) -> {
                if (isAppendTo(followerId, 1, arguments[0])) {
                    requests.incrementAndGet();
                }
                return false;
            });
            for (int i = 0; i < 10; i++) {
                TestEntries.applied(quorum, quorum.ids(), "key" + i, "v");
            }
            int sent = requests.get();
            long timeouts = (System.nanoTime() - beganNs) / 1_000_000 / RatisSettings.REQUEST_TIMEOUT_MS;
            assertTrue(sent <= 2 + timeouts, sent + " requests, of which " + timeouts + " can have timed out");
        } finally {
            sync.complete(null);
        }
        awaitOnFollower("key9");
    }

    /** A follower on an older release can still acknowledge an entry that it dropped. */
    @Test
    void aFollowerThatLacksAnAcknowledgedEntryCatchesUp() throws Exception {
        CodeInjectionForTesting.put(APPEND_ENTRIES, (local, remote, arguments) -> {
            if (follower.getId().equals(local) && ((AppendEntriesRequestProto) arguments[1]).getEntriesCount() > 0) {
                throw new IllegalStateException("injected loss");
            }
            return false;
        });
        leader = TestEntries.applied(quorum, quorum.ids(), "dropped", "v");
        var log = ((RaftServer.Division) field(quorum.ratis(leader), "division")).getRaftLog();
        Awaitility.await("the entry that records the commit")
                .until(() -> log.get(log.getNextIndex() - 1).hasMetadataEntry());
        long next = log.getNextIndex();
        appender().getFollower().updateMatchIndex(next - 1);
        appender().getFollower().setNextIndex(next);
        assertFalse(quorum.heard(followerId).image().clusterConfigs().containsKey("dropped"));
        CodeInjectionForTesting.remove(APPEND_ENTRIES);
        awaitOnFollower("dropped");
    }

    @Test
    void aFollowersHigherTermCountsAfterItsAppenderFailed() throws Exception {
        AtomicBoolean failed = failOneAppendTo(followerId, 0);
        quorum.await("the failure", failed::get);
        TestEntries.applied(quorum, quorum.ids(), "second", "v");
        awaitOnFollower("second");
        quorum.stop(other);
        follower.getRaftServer().appendEntries(heartbeat(100).build());
        TestEntries.applied(quorum, List.of(leader, followerId), "third", "v");
        awaitOnFollower("third");
    }

    @Test
    void aJoinIsConfirmedOnlyWithAWorkingAppender() {
        var newcomer = quorum.startNewcomer();
        AtomicBoolean failed = failOneAppendTo(newcomer.id(), 1);
        TestEntries.changed(quorum, quorum.ids(), (log, outcome) -> {
            shortenStagingTimeout(log);
            log.addVoter(newcomer, outcome);
        });
        TestEntries.applied(quorum, quorum.ids(), "second", "v");
        quorum.await(
                "the entry on the newcomer",
                () -> quorum.heard(newcomer.id()).image().clusterConfigs().containsKey("second"));
        assertTrue(failed.get());
    }

    private static void shortenStagingTimeout(Object leadersLog) {
        try {
            for (Object appender : ((Map<?, ?>) field(field(leadersLog, "repair"), "followers")).values()) {
                Object leadership = ((RewindingAppender) appender).getLeaderState();
                Field timeout = leadership.getClass().getDeclaredField("stagingTimeout");
                timeout.setAccessible(true);
                timeout.set(leadership, TimeDuration.valueOf(4, SECONDS));
            }
        } catch (ReflectiveOperationException refused) {
            throw new LinkageError("Ratis has changed", refused);
        }
    }

    private static AtomicBoolean failOneAppendTo(int node, int entriesMin) {
        AtomicBoolean failed = new AtomicBoolean();
        CodeInjectionForTesting.put(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST, (local, remote, arguments) -> {
            if (isAppendTo(node, entriesMin, arguments[0]) && !failed.getAndSet(true)) {
                throw new IllegalStateException("injected failure");
            }
            return false;
        });
        return failed;
    }

    private static boolean isAppendTo(int node, int entriesMin, Object message) {
        return message instanceof AppendEntriesRequestProto request
                && request.getServerRequest().getReplyId().toStringUtf8().startsWith(node + "-")
                && request.getEntriesCount() >= entriesMin;
    }

    /** The follower writes nothing more until {@code sync} completes. */
    private void holdWrites(CompletableFuture<Void> sync) throws Exception {
        Object writes = field(field(follower, "appendLogTermIndices"), "future");
        Object earlier =
                AtomicReference.class.getMethod("getAndSet", Object.class).invoke(writes, sync);
        ((CompletableFuture<?>) earlier).get(30, SECONDS);
    }

    private void awaitOnFollower(String key) {
        quorum.await(
                key, () -> quorum.heard(followerId).image().clusterConfigs().containsKey(key));
    }

    private RewindingAppender appender() throws ReflectiveOperationException {
        Map<?, ?> appenders = (Map<?, ?>) field(field(quorum.ratis(leader), "repair"), "followers");
        return (RewindingAppender) appenders.get(follower.getId());
    }

    private AppendEntriesRequestProto.Builder heartbeat(long term) {
        var request = AppendEntriesRequestProto.newBuilder().setLeaderTerm(term);
        request.getServerRequestBuilder()
                .setRequestorId(ProtoUtils.toByteString(leader + "-0"))
                .setReplyId(follower.getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        follower.getMemberId().getGroupId()));
        return request;
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    /** The test takes the leader's place, while the follower's writes wait as if behind a slow sync. */
    private final class SlowFollower implements StreamObserver<AppendEntriesReplyProto>, AutoCloseable {
        private final CompletableFuture<Void> sync = new CompletableFuture<>();
        private final BlockingQueue<AppendEntriesReplyProto> replies = new LinkedBlockingQueue<>();
        private final ManagedChannel channel;
        private final StreamObserver<AppendEntriesRequestProto> requests;
        private final TermIndex end;
        private volatile Throwable failure;

        SlowFollower() throws Exception {
            quorum.stop(other);
            quorum.stop(leader);
            int port = quorum.voters().find(followerId).orElseThrow().raft().port();
            channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                    .usePlaintext()
                    .build();
            requests = RaftServerProtocolServiceGrpc.newStub(channel).appendEntries(this);
            // The follower may have taken over from the leader.
            send(99, 0, follower.getRaftLog().getLastEntryTermIndex());
            reply();
            holdWrites(sync);
            end = follower.getRaftLog().getLastEntryTermIndex();
        }

        void send(long term, int entries) {
            send(term, entries, end);
        }

        void send(long term, int entries, TermIndex previous) {
            var request = heartbeat(term).setPreviousLog(previous.toProto());
            for (int i = 1; i <= entries; i++) {
                request.addEntriesBuilder()
                        .setTerm(term)
                        .setIndex(previous.getIndex() + i)
                        .setMetadataEntry(MetadataProto.getDefaultInstance());
            }
            requests.onNext(request.build());
        }

        /** The reply to a heartbeat shows that the requests before it have arrived. */
        void release(long term) throws InterruptedException {
            send(term, 0);
            assertTrue(reply().getIsHearbeat());
            sync.complete(null);
        }

        AppendEntriesReplyProto reply() throws InterruptedException {
            AppendEntriesReplyProto reply = replies.poll(30, SECONDS);
            assertNotNull(reply, "no reply: " + failure);
            return reply;
        }

        @Override
        public void onNext(AppendEntriesReplyProto reply) {
            replies.add(reply);
        }

        @Override
        public void onError(Throwable error) {
            failure = error;
        }

        @Override
        public void onCompleted() {}

        @Override
        public void close() {
            sync.complete(null);
            channel.shutdownNow();
        }
    }
}
