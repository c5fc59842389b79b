package io.lograft.metadata.ratis;

import io.lograft.base.Address;
import io.lograft.metadata.identity.QuorumIdentity;
import io.lograft.metadata.identity.QuorumVoters;
import io.lograft.metadata.identity.Voter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;

/**
 * The voters as Ratis keeps them: its peers, whose ids carry the life of the node, and whose client address is the node port.
 *
 * <p>Ratis' own configuration says who votes. Where a first member is reached is what {@code quorum.voters} says, if it names the
 * member, so that a cluster can move to other addresses; where a later one is, was said when it was added. Thread-safe.
 */
final class RatisVoters {
    private final QuorumIdentity self;
    private final QuorumVoters configured;
    private volatile Known known = new Known(null, List.of());

    private record Known(RaftConfiguration from, List<Voter> voters) {}

    RatisVoters(QuorumIdentity self, QuorumVoters configured) {
        this.self = self;
        this.configured = configured;
    }

    /** What Ratis begins with where it has no log yet: the founders, or nobody for a node that waits to be added. */
    RaftGroup firstGroup() {
        RaftGroupId group = RaftGroupId.valueOf(self.groupId());
        return self.generation() == 0 ? RaftGroup.valueOf(group, founders()) : RaftGroup.valueOf(group);
    }

    /** First members at the addresses that count; Ratis keeps the first address that it hears of. */
    List<RaftPeer> founders() {
        return configured.all().stream().map(RatisVoters::peer).toList();
    }

    /** Only this node, for ever or to begin with. */
    boolean foundedAlone() {
        return self.generation() == 0 && configured.all().size() == 1;
    }

    /** By node id; the same list for the same configuration. */
    List<Voter> of(RaftConfiguration configuration) {
        Known last = known;
        if (last.from() != configuration) {
            last = new Known(
                    configuration,
                    configuration.getCurrentPeers().stream()
                            .map(this::voter)
                            .sorted(Comparator.comparingInt(Voter::id))
                            .toList());
            known = last;
        }
        return last.voters();
    }

    static RaftPeer peer(Voter voter) {
        return RaftPeer.newBuilder()
                .setId(QuorumIdentity.peerId(voter.id(), voter.generation()))
                .setAddress(PeerNames.target(voter.raft()))
                .setClientAddress(voter.node().toString())
                .build();
    }

    private Voter voter(RaftPeer peer) {
        int id = nodeIdOf(peer.getId());
        long generation = generationOf(peer.getId());
        Optional<Voter> founder = generation == 0 ? configured.find(id) : Optional.empty();
        return founder.orElseGet(() -> {
            Address raft = PeerNames.address(peer.getAddress());
            String node = peer.getClientAddress();
            boolean ofEarlierVersion = node == null || node.isEmpty();
            return new Voter(
                    id,
                    generation,
                    raft,
                    ofEarlierVersion ? new Address(raft.host(), raft.port() - 1) : Address.parse(node));
        });
    }

    static int nodeIdOf(RaftPeerId peer) {
        String text = peer.toString();
        int dash = text.indexOf('-');
        return Integer.parseInt(dash < 0 ? text : text.substring(0, dash));
    }

    private static long generationOf(RaftPeerId peer) {
        String text = peer.toString();
        int dash = text.indexOf('-');
        return dash < 0 ? 0 : Long.parseLong(text.substring(dash + 1));
    }
}
