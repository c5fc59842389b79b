package io.lograft.metadata.ratis;

import java.io.IOException;
import java.lang.reflect.Field;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.netty.channel.ConnectTimeoutException;
import org.jspecify.annotations.NullMarked;

/** Asks other voters where their logs end, or only whether they run. Blocks the calling thread for a limited time. */
@NullMarked
final class LogSurvey {
    private static final Logger LOG = LogManager.getLogger(LogSurvey.class);

    private LogSurvey() {}

    /** The last entries of the peers that answer in time. */
    static Map<RaftPeerId, TermIndex> ask(RaftServer.Division division, List<RaftPeerId> peers, long limitMs) {
        Map<RaftPeerId, TermIndex> ends = new ConcurrentHashMap<>();
        CountDownLatch done = new CountDownLatch(peers.size());
        for (RaftPeerId peer : peers) {
            inBackground(() -> {
                ask(division, peer).ifPresent(end -> ends.put(peer, end));
                done.countDown();
            });
        }
        try {
            if (!done.await(limitMs, TimeUnit.MILLISECONDS)) {
                LOG.debug("Only {} of {} responded within {} ms.", ends.keySet(), peers, limitMs);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return Map.copyOf(ends);
    }

    static void inBackground(Runnable survey) {
        Thread thread = new Thread(survey, "raft-survey");
        thread.setDaemon(true);
        thread.start();
    }

    /** What a probe found. */
    enum Finding {
        ALIVE,
        GONE,
        SILENT
    }

    /** Blocks for at most twice Ratis' request timeout. */
    static Finding probe(RaftServer.Division division, RaftPeerId peer) {
        Finding first = probeOnce(division, peer);
        if (first != Finding.GONE) {
            return first;
        }
        // Between its attempts to connect, gRPC repeats the last failure, which may be from before the peer started.
        PeerConnections.reset(division.getRaftServer(), peer);
        return probeOnce(division, peer);
    }

    /** Also uses the separate connection for heartbeats, which Ratis opens only once this member leads. */
    static Finding probeBothConnections(RaftServer.Division division, RaftPeerId peer, Runnable onFirstReply) {
        Finding finding = probeOnce(division, peer);
        if (finding != Finding.ALIVE
                || !(division.getRaftServer().getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> rpc)) {
            return finding;
        }
        onFirstReply.run();
        try {
            Object client = rpc.getProxies().getProxy(peer);
            Field channel = client.getClass().getDeclaredField("hbChannel");
            channel.setAccessible(true);
            var unused = RaftServerProtocolServiceGrpc.newBlockingStub((Channel) channel.get(client))
                    .withDeadlineAfter(RatisSettings.REQUEST_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .requestVote(preVote(division, peer));
        } catch (IOException | StatusRuntimeException failed) {
            return findingOf(failed);
        } catch (ReflectiveOperationException refused) {
            LOG.debug("The connection for heartbeats cannot be opened before an election: {}", refused.toString());
        }
        return Finding.ALIVE;
    }

    private static Finding probeOnce(RaftServer.Division division, RaftPeerId peer) {
        try {
            lastEntry(division, peer);
            return Finding.ALIVE;
        } catch (IOException | StatusRuntimeException failed) {
            return findingOf(failed);
        }
    }

    private static Finding findingOf(Exception failed) {
        for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException)) {
                return Finding.GONE;
            }
        }
        return Finding.SILENT;
    }

    private static Optional<TermIndex> ask(RaftServer.Division division, RaftPeerId peer) {
        try {
            return Optional.of(lastEntry(division, peer));
        } catch (IOException | StatusRuntimeException unreachable) {
            LOG.debug("Voter {} did not respond: {}", peer, unreachable.toString());
            return Optional.empty();
        }
    }

    /** A pre-vote for an empty log is refused and changes no term or vote, and the reply holds the peer's last entry. */
    private static TermIndex lastEntry(RaftServer.Division division, RaftPeerId peer) throws IOException {
        return TermIndex.valueOf(division.getRaftServer()
                .getServerRpc()
                .requestVote(preVote(division, peer))
                .getLastEntry());
    }

    /** Makes this member step down if it leads without a responding majority: Ratis checks that on a voter's pre-vote. */
    static void checkOwnLeadership(RaftServer.Division division) {
        try {
            division.getRaftServer().requestVote(preVote(division, division.getId()));
        } catch (IOException notRunning) {
            LOG.debug("This member's leadership was not checked: {}", notRunning.toString());
        }
    }

    private static RequestVoteRequestProto preVote(RaftServer.Division division, RaftPeerId peer) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(ClientProtoUtils.toRaftRpcRequestProtoBuilder(division.getMemberId(), peer))
                .setCandidateTerm(division.getInfo().getCurrentTerm())
                .setPreVote(true)
                .build();
    }
}
