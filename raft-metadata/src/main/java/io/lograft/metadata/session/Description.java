package io.lograft.metadata.session;

import io.lograft.metadata.controller.Controller;
import io.lograft.metadata.identity.VoterMessages;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.log.QuorumStatus;
import io.lograft.metadata.log.QuorumStatus.VoterStatus;
import io.lograft.proto.internal.v1.BarrierResponse;
import io.lograft.proto.v1.Address;
import io.lograft.proto.v1.BrokerSession;
import io.lograft.proto.v1.Quorum;
import io.lograft.proto.v1.Voter;
import java.util.HashMap;
import java.util.Map;

/** What only the active controller knows of the cluster: the quorum, which it leads, and the brokers' sessions. */
final class Description {
    private Description() {}

    static BarrierResponse of(Controller active, Map<Integer, Contact> contacts, long nowMs) {
        BarrierResponse.Builder description = BarrierResponse.newBuilder().setQuorum(quorum(active));
        for (BrokerImage broker : active.image().brokers()) {
            Contact contact = contacts.get(broker.id());
            if (contact != null && !broker.fenced()) {
                description.addSessions(BrokerSession.newBuilder()
                        .setBroker(broker.id())
                        .setMetadataVersion(contact.metadataVersion())
                        .setAgeMs(nowMs - contact.sinceMs())
                        .setSilentMs(Math.max(0, nowMs - contact.atMs())));
            }
        }
        return description.build();
    }

    private static Quorum quorum(Controller active) {
        QuorumStatus status = active.quorum();
        Quorum.Builder quorum = Quorum.newBuilder()
                .setLeader(active.leaderId())
                .setTerm(active.epoch())
                .setFirstIndex(status.firstIndex())
                .setLastIndex(status.lastIndex())
                .setCommitIndex(status.commitIndex());
        Map<Integer, Address> addresses = new HashMap<>();
        active.voters().forEach(voter -> addresses.put(voter.id(), VoterMessages.address(voter.node())));
        for (VoterStatus voter : status.voters()) {
            quorum.addVoters(Voter.newBuilder()
                    .setId(voter.nodeId())
                    .setCommitIndex(voter.commitIndex())
                    .setSilentMs(voter.silentMs())
                    .setNodeAddress(addresses.getOrDefault(voter.nodeId(), Address.getDefaultInstance())));
        }
        return quorum.build();
    }
}
