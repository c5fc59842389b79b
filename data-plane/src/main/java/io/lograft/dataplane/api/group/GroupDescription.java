package io.lograft.dataplane.api.group;

import com.google.protobuf.ByteString;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.group.v1.ShareClaim;
import java.util.List;
import java.util.Map;

/**
 * A group as it is committed.
 *
 * @param group its name
 * @param phase how it stands
 * @param type who makes its assignments
 * @param groupEpoch grows with each change of members, subscriptions or topics
 * @param assignor name of its assignor, or of a classic group's protocol
 * @param members by member id
 * @param offsets all committed offsets
 * @param claims in a share group, what is stored with the offsets
 */
public record GroupDescription(
        String group,
        GroupPhase phase,
        GroupType type,
        String protocolType,
        int groupEpoch,
        int targetEpoch,
        String assignor,
        List<Member> members,
        List<GroupOffset> offsets,
        Map<TopicIdPartition, ShareClaim> claims) {
    /** Of a group that is no share group. */
    public GroupDescription(
            String group,
            GroupPhase phase,
            GroupType type,
            String protocolType,
            int groupEpoch,
            int targetEpoch,
            String assignor,
            List<Member> members,
            List<GroupOffset> offsets) {
        this(group, phase, type, protocolType, groupEpoch, targetEpoch, assignor, members, offsets, Map.of());
    }

    public GroupState state() {
        return phase.state();
    }

    /**
     * One member.
     *
     * @param start how it presented itself
     * @param assigned what it may read, and has yet to release
     * @param target what it shall have
     * @param metadata in a classic group, what it sent for the chosen protocol
     * @param assignment in a classic group, what the leader sent for it
     */
    public record Member(
            MemberStart start,
            List<TopicIdPartition> assigned,
            List<TopicIdPartition> target,
            MemberProtocol protocol,
            int epoch,
            ByteString metadata,
            ByteString assignment) {}
}
