package io.lograft.dataplane.group.kafka;

import com.google.protobuf.ByteString;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.dataplane.group.image.PartitionSet;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads and writes the subscriptions and assignments that classic consumers embed in their requests. Newer versions only append fields. */
public final class ConsumerProtocol {
    private static final short VERSION_MAX = 3;

    /** Version 0 has no owned partitions: such a consumer revokes all of them before it joins. */
    public record Subscription(short version, List<String> topics, PartitionSet owned) {}

    /** What the leader assigned to one member. */
    public record Assigned(PartitionSet partitions, boolean hasUserData) {}

    private ConsumerProtocol() {}

    /** The subscription for the member's preferred assignor; null if it is malformed. */
    static @Nullable Subscription subscription(Member member, TopicCatalog catalog) {
        return subscription(member.classic().getProtocols(0).getMetadata(), catalog);
    }

    /** Null if it is malformed. Partitions that do not exist are left out. */
    public static @Nullable Subscription subscription(ByteString bytes, TopicCatalog catalog) {
        ByteBuffer in = bytes.asReadOnlyByteBuffer();
        try {
            short version = in.getShort();
            Set<String> topics = new TreeSet<>();
            for (int left = length(in.getInt(), GroupLimits.TOPICS); left > 0; left--) {
                topics.add(topicName(in));
            }
            skipUserData(in);
            return version < 0
                    ? null
                    : new Subscription(
                            version, List.copyOf(topics), version == 0 ? PartitionSet.EMPTY : partitions(in, catalog));
        } catch (BufferUnderflowException malformed) {
            return null;
        }
    }

    /** Null if it is malformed. Partitions that do not exist are left out. */
    public static @Nullable Assigned assignment(ByteString bytes, TopicCatalog catalog) {
        if (bytes.isEmpty()) {
            return new Assigned(PartitionSet.EMPTY, false);
        }
        ByteBuffer in = bytes.asReadOnlyByteBuffer();
        try {
            return in.getShort() < 0 ? null : new Assigned(partitions(in, catalog), skipUserData(in) > 0);
        } catch (BufferUnderflowException malformed) {
            return null;
        }
    }

    /** The partitions granted to the member, in the version of its subscription. */
    static ByteString granted(GroupImage group, Member member, TopicCatalog catalog) {
        Subscription subscription = subscription(member, catalog);
        return write(
                subscription == null ? 0 : subscription.version(),
                group.assignments().of(member.id()).reconciliation().granted(),
                catalog);
    }

    /** An assignment without user data. */
    public static ByteString write(int version, PartitionSet partitions, TopicCatalog catalog) {
        List<ByteBuffer> topics = new ArrayList<>();
        partitions.forEachTopic((id, indexes) -> {
            TopicCatalog.Entry topic = catalog.topic(id);
            if (topic != null) {
                byte[] name = topic.name().getBytes(StandardCharsets.UTF_8);
                ByteBuffer entry =
                        ByteBuffer.allocate(Short.BYTES + name.length + Integer.BYTES * (1 + indexes.length));
                entry.putShort((short) name.length)
                        .put(name)
                        .putInt(indexes.length)
                        .asIntBuffer()
                        .put(indexes);
                topics.add(entry.clear());
            }
        });
        ByteBuffer out = ByteBuffer.allocate(Short.BYTES
                + 2 * Integer.BYTES
                + topics.stream().mapToInt(ByteBuffer::remaining).sum());
        out.putShort((short) Math.min(version, VERSION_MAX)).putInt(topics.size());
        topics.forEach(out::put);
        return ByteString.copyFrom(out.putInt(-1).flip());
    }

    private static PartitionSet partitions(ByteBuffer in, TopicCatalog catalog) {
        Set<TopicIdPartition> partitions = new HashSet<>();
        for (int topics = length(in.getInt(), GroupLimits.TOPICS); topics > 0; topics--) {
            TopicCatalog.Entry topic = catalog.topic(topicName(in));
            for (int left = length(in.getInt(), in.remaining()); left > 0; left--) {
                int index = in.getInt();
                if (topic != null && index >= 0 && index < topic.partitions()) {
                    partitions.add(new TopicIdPartition(topic.id(), index));
                }
            }
        }
        return PartitionSet.of(partitions);
    }

    private static String topicName(ByteBuffer in) {
        byte[] name = new byte[length(in.getShort(), GroupLimits.NAME_CHARACTERS)];
        in.get(name);
        return new String(name, StandardCharsets.UTF_8);
    }

    private static int skipUserData(ByteBuffer in) {
        int bytes = length(Math.max(0, in.getInt()), in.remaining());
        in.position(in.position() + bytes);
        return bytes;
    }

    private static int length(int declared, int max) {
        if (declared < 0 || declared > max) {
            throw new BufferUnderflowException();
        }
        return declared;
    }
}
