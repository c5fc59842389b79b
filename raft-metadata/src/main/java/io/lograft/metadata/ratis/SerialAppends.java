package io.lograft.metadata.ratis;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives a follower one append at a time, so that it acknowledges only what it has stored. Ratis 3.3.0 takes a request for a duplicate
 * if it starts at the same index as one that is being written, and acknowledges it unwritten, even if it is longer or of another term.
 * Ratis syncs requests one by one anyway, and heartbeats do not wait. Thread-safe.
 */
@NullMarked
final class SerialAppends implements InvocationHandler {
    private final RaftServer server;
    private final AtomicReference<CompletableFuture<?>> lastTurn =
            new AtomicReference<>(CompletableFuture.completedFuture(true));

    private SerialAppends(RaftServer server) {
        this.server = server;
    }

    /** The server as the Raft port calls it. */
    static RaftServer around(RaftServer server) {
        return (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, new SerialAppends(server));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("appendEntriesAsync")) {
            AppendEntriesRequestProto request = (AppendEntriesRequestProto) arguments[0];
            return request.getEntriesCount() == 0 ? heartbeat(request) : enqueue(request);
        }
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
        }
    }

    /** Ratis would reject a reference to an entry that waits here, and the leader would send all of them again. */
    private CompletableFuture<AppendEntriesReplyProto> heartbeat(AppendEntriesRequestProto request) throws IOException {
        return server.appendEntriesAsync(
                lastTurn.get().isDone()
                        ? request
                        : request.toBuilder()
                                .clearPreviousLog()
                                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                                .build());
    }

    private CompletableFuture<AppendEntriesReplyProto> enqueue(AppendEntriesRequestProto request) {
        CompletableFuture<CompletableFuture<?>> previous = new CompletableFuture<>();
        // A chain of stages, unlike callbacks that complete each other, needs no stack when many requests fail at once.
        var reply = previous.thenCompose(turn -> turn).thenCompose(done -> append(request));
        previous.complete(lastTurn.getAndSet(reply.handle((result, failure) -> true)));
        return reply;
    }

    private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) {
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
