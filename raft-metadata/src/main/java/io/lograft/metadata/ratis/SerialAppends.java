package io.lograft.metadata.ratis;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.NullMarked;

/**
 * Gives a follower one append at a time, so that it acknowledges only what it has stored. Ratis 3.3.0 takes a request for a duplicate
 * if it starts at the same index as one that is being written, and acknowledges it unwritten, even if it is longer or of another term.
 * Ratis syncs requests one by one anyway, and heartbeats do not wait. Thread-safe.
 */
@NullMarked
final class SerialAppends {
    /** A leader forgets the requests that time out, and one of an earlier release has four outstanding. */
    private static final int WAITING_BYTES_MAX = 5 * RatisSettings.APPEND_BYTES_MAX;

    /** What a small request counts as, which limits their number. */
    private static final int REQUEST_BYTES_MIN = 128 << 10;

    /** Less than the silence after which {@link PeerConnections} reconnects. */
    private static final long SNAPSHOT_WAIT_MS = 1_500;

    private final Semaphore space = new Semaphore(WAITING_BYTES_MAX);
    private final AtomicReference<CompletableFuture<?>> lastTurn =
            new AtomicReference<>(CompletableFuture.completedFuture(true));

    private volatile boolean draining;

    /** The server as the Raft port calls it. */
    RaftServer around(RaftServer server) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                return switch (method.getName()) {
                    case "appendEntriesAsync" -> receive(server, (AppendEntriesRequestProto) arguments[0]);
                    case "installSnapshot" -> install(server, (InstallSnapshotRequestProto) arguments[0]);
                    default -> method.invoke(server, arguments);
                };
            } catch (InvocationTargetException thrown) {
                throw thrown.getTargetException();
            }
        };
        return (RaftServer)
                Proxy.newProxyInstance(RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, handler);
    }

    boolean isIdle() {
        return Objects.requireNonNull(lastTurn.get()).isDone();
    }

    private CompletableFuture<AppendEntriesReplyProto> receive(RaftServer server, AppendEntriesRequestProto request)
            throws IOException {
        if (request.getEntriesCount() == 0) {
            return heartbeat(server, request);
        }
        int bytes = Math.max(REQUEST_BYTES_MIN, request.getSerializedSize());
        // A refusal closes the stream and loses its replies, so a queue that stayed full would never acknowledge
        // anything.
        boolean refused = (draining && !isIdle()) || !space.tryAcquire(bytes);
        draining = refused;
        if (refused) {
            throw new IOException("too many appends are waiting for the Raft log; check the disk of metadata.dir");
        }
        CompletableFuture<CompletableFuture<?>> previous = new CompletableFuture<>();
        var reply = previous.thenCompose(turn -> turn)
                .thenCompose(done -> append(server, request))
                .whenComplete((result, failure) -> space.release(bytes));
        previous.complete(lastTurn.getAndSet(reply.handle((result, failure) -> true)));
        return reply;
    }

    /**
     * During an append, a heartbeat only shows that the leader is alive. Ratis would reject its reference to an entry that waits here,
     * or commit entries that the append is about to replace.
     */
    private CompletableFuture<AppendEntriesReplyProto> heartbeat(RaftServer server, AppendEntriesRequestProto request)
            throws IOException {
        CompletableFuture<?> previous = Objects.requireNonNull(lastTurn.get());
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        boolean alone = previous.isDone() && lastTurn.compareAndSet(previous, turn);
        try {
            return server.appendEntriesAsync(
                    alone
                            ? request
                            : request.toBuilder()
                                    .clearPreviousLog()
                                    .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                                    .build());
        } finally {
            // The logs have been compared when the call returns.
            turn.complete(true);
        }
    }

    /** A snapshot's last chunk discards the queued writes without completing them, which would block all later appends. */
    private InstallSnapshotReplyProto install(RaftServer server, InstallSnapshotRequestProto request)
            throws IOException {
        if (!request.getSnapshotChunk().getDone()) {
            return server.installSnapshot(request);
        }
        CompletableFuture<CompletableFuture<?>> installed = new CompletableFuture<>();
        CompletableFuture<?> previous = lastTurn.getAndSet(installed.thenCompose(turn -> turn));
        try {
            IOUtils.getFromFuture(
                    previous,
                    () -> "the appends before a snapshot",
                    TimeDuration.valueOf(SNAPSHOT_WAIT_MS, TimeUnit.MILLISECONDS));
            return server.installSnapshot(request);
        } finally {
            installed.complete(previous);
        }
    }

    private static CompletableFuture<AppendEntriesReplyProto> append(
            RaftServer server, AppendEntriesRequestProto request) {
        try {
            RaftServer.Division division = server.getDivision(
                    ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId()));
            return server.appendEntriesAsync(request)
                    .thenApply(reply -> checkTerm(division, request.getLeaderTerm(), reply));
        } catch (IOException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    /** Ratis checks the term only before it writes. In between, this member may have voted for a candidate that lacks the entries. */
    private static AppendEntriesReplyProto checkTerm(
            RaftServer.Division division, long leaderTerm, AppendEntriesReplyProto reply) {
        long term;
        // A vote compares the logs and raises the term under this lock.
        synchronized (division) {
            term = division.getInfo().getCurrentTerm();
        }
        if (term <= leaderTerm) {
            return reply;
        }
        return reply.toBuilder()
                .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
                .setResult(AppendResult.NOT_LEADER)
                .setTerm(term)
                .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
                .build();
    }
}
