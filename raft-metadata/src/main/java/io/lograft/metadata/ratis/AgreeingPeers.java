package io.lograft.metadata.ratis;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.jspecify.annotations.NullMarked;

/** The transport of {@link LeaderWarmUp}: it opens no socket, grants every vote and acknowledges every entry. Stateless. */
@NullMarked
final class AgreeingPeers implements RaftServerRpc {
    /** Made by Ratis, by name. */
    public static final class Rpc implements RpcType, ServerFactory {
        @Override
        public String name() {
            return Rpc.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return this;
        }

        @Override
        public RpcType getRpcType() {
            return this;
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new AgreeingPeers();
        }
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) {
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(success(request.getServerRequest()))
                .setTerm(request.getCandidateTerm())
                .setLastEntry(request.getCandidateLastEntry())
                .build();
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
        int entries = request.getEntriesCount();
        long lastIndex = entries > 0
                ? request.getEntries(entries - 1).getIndex()
                : request.hasPreviousLog() ? request.getPreviousLog().getIndex() : -1;
        return AppendEntriesReplyProto.newBuilder()
                .setServerReply(success(request.getServerRequest()))
                .setTerm(request.getLeaderTerm())
                .setResult(AppendEntriesReplyProto.AppendResult.SUCCESS)
                .setMatchIndex(lastIndex)
                .setNextIndex(lastIndex + 1)
                .setFollowerCommit(request.getLeaderCommit())
                .build();
    }

    private static RaftRpcReplyProto.Builder success(RaftRpcRequestProto request) {
        return RaftRpcReplyProto.newBuilder()
                .setRequestorId(request.getRequestorId())
                .setReplyId(request.getReplyId())
                .setRaftGroupId(request.getRaftGroupId())
                .setCallId(request.getCallId())
                .setSuccess(true);
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        throw new IOException("the warm-up has no snapshots");
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        throw new IOException("the warm-up has one leader");
    }

    @Override
    public RpcType getRpcType() {
        return new Rpc();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return new InetSocketAddress(0);
    }

    @Override
    public void start() {}

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {}

    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {}

    @Override
    public void close() {}
}
