package io.lograft.dataplane.group.image;

import com.google.protobuf.ByteString;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.proto.group.v1.ClassicMember;
import io.lograft.proto.group.v1.ClassicProtocol;

/**
 * A member as it presented itself.
 *
 * @param start as in force: with the defaults filled in, and not resuming
 * @param classic empty unless it uses Kafka's classic protocol
 * @param consumerProtocol whether it uses KIP-848
 */
public record Member(MemberStart start, ClassicMember classic, boolean consumerProtocol) {
    /** Includes the member's session and connection, which a follower needs once it leads. */
    private static final int OVERHEAD_BYTES = 560;

    /** Held by the member, its assignment and its connection. */
    private static final int ID_COPIES = 3;

    /** A waiting join or sync, which can outlive its connection. */
    private static final int PARKED_BYTES = 2_000;

    private static final int PROTOCOL_BYTES = 120;

    /** A gRPC or classic member. */
    public Member(MemberStart start, ClassicMember classic) {
        this(start, classic, false);
    }

    public MemberProtocol protocol() {
        if (consumerProtocol) {
            return MemberProtocol.CONSUMER;
        }
        return classic.getProtocolsCount() > 0 ? MemberProtocol.CLASSIC : MemberProtocol.GRPC;
    }

    /** What a classic member sent for that protocol; empty if it does not support it. */
    public ByteString metadata(String protocol) {
        return classic.getProtocolsList().stream()
                .filter(own -> own.getName().equals(protocol))
                .map(ClassicProtocol::getMetadata)
                .findFirst()
                .orElse(ByteString.EMPTY);
    }

    /** Chosen by the member. */
    public String id() {
        return start.memberId();
    }

    Member sharing(GroupSubscription equal) {
        return new Member(
                new MemberStart(
                        start.group(),
                        start.memberId(),
                        start.resuming(),
                        start.instanceId(),
                        start.clientId(),
                        start.clientHost(),
                        start.rack(),
                        equal,
                        start.assignor(),
                        start.sessionTimeoutMs(),
                        start.rebalanceTimeoutMs()),
                classic,
                consumerProtocol);
    }

    /** What it takes, but for its subscription, which it shares with others. */
    long bytes() {
        return OVERHEAD_BYTES
                + ID_COPIES * (HeapBytes.of(start.memberId()) + HeapBytes.of(start.instanceId()))
                + HeapBytes.of(start.group())
                + HeapBytes.of(start.clientId())
                + HeapBytes.of(start.clientHost())
                + HeapBytes.of(start.rack())
                + HeapBytes.of(start.assignor())
                + (protocol() == MemberProtocol.CLASSIC ? PARKED_BYTES : 0)
                + (long) PROTOCOL_BYTES * classic.getProtocolsCount()
                + classic.getSerializedSize();
    }
}
