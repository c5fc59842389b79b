package io.lograft.kafka.internal;

import static org.apache.kafka.common.protocol.types.Type.INT32;
import static org.apache.kafka.common.protocol.types.Type.INT64;
import static org.apache.kafka.common.protocol.types.Type.NULLABLE_STRING;
import static org.apache.kafka.common.protocol.types.Type.STRING;

import com.google.protobuf.InvalidProtocolBufferException;
import io.lograft.base.TopicId;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.kafka.group.ClassicView;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.group.v1.GroupRecord;
import io.lograft.proto.group.v1.GroupRecordKey;
import io.lograft.proto.group.v1.GroupRecordKind;
import io.lograft.proto.group.v1.GroupType;
import io.lograft.proto.group.v1.OffsetRecord;
import java.util.Map;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * Translates {@code __consumer_offsets} to Kafka's OffsetCommit and GroupMetadata records. Kafka's group record lists the members, which
 * are separate records here. They are taken from the coordinator, so a generation that has been replaced is left out, as if compacted.
 *
 * @param groups the current state of the groups for which {@link #groupToDescribe} asked
 */
public record OffsetsTopic(ClusterImage image, Map<String, GroupDescription> groups) implements RecordTranslation {
    private static final int OFFSET_KEY = 1;
    private static final int GROUP_KEY = 2;

    /** The last version without tagged fields, which all lag monitors read. */
    private static final int VALUE_VERSION = 3;

    /** Kafka cannot store a larger group by default, so its consumers do not expect one. */
    private static final int GROUP_BYTES_MAX = 1 << 20;

    /** The group whose members are needed to translate this record; null if none is. */
    public static @Nullable String groupToDescribe(byte[] key, byte @Nullable [] value)
            throws InvalidProtocolBufferException {
        GroupRecordKey about = GroupRecordKey.parseFrom(key);
        return value != null
                        && about.getKind() == GroupRecordKind.GROUP_RECORD_KIND_GROUP
                        && isAssigned(GroupRecord.parseFrom(value))
                ? about.getGroup()
                : null;
    }

    /** Whether the group has members, and their assignments were made. */
    private static boolean isAssigned(GroupRecord group) {
        return group.getEmptySinceMs() == 0
                && group.getTargetEpoch() == group.getEpoch()
                && (group.getType() != GroupType.GROUP_TYPE_CLASSIC
                        || group.getClassic().getAssignedGeneration() == group.getTargetEpoch());
    }

    @Override
    public @Nullable SimpleRecord translate(long timestampMs, byte[] key, byte @Nullable [] value)
            throws InvalidProtocolBufferException {
        GroupRecordKey about = GroupRecordKey.parseFrom(key);
        return switch (about.getKind()) {
            case GROUP_RECORD_KIND_OFFSET ->
                offset(timestampMs, about, value == null ? null : OffsetRecord.parseFrom(value));
            case GROUP_RECORD_KIND_GROUP ->
                group(timestampMs, about.getGroup(), value == null ? null : GroupRecord.parseFrom(value));
            default -> null;
        };
    }

    /** The name of a deleted topic is no longer known. */
    private @Nullable SimpleRecord offset(long timestampMs, GroupRecordKey about, @Nullable OffsetRecord offset) {
        TopicImage topic = image.topic(TopicId.fromBytes(about.getTopicId().toByteArray()));
        if (topic == null) {
            return null;
        }
        Fields key = new Fields(OFFSET_KEY)
                .add(STRING, about.getGroup())
                .add(STRING, topic.name())
                .add(INT32, about.getPartition());
        return new SimpleRecord(
                timestampMs,
                key.toBytes(),
                offset == null
                        ? null
                        : new Fields(VALUE_VERSION)
                                .add(INT64, offset.getOffset())
                                .add(INT32, offset.getLeaderEpoch())
                                .add(STRING, offset.getMetadata())
                                .add(INT64, timestampMs)
                                .toBytes());
    }

    private @Nullable SimpleRecord group(long timestampMs, String name, @Nullable GroupRecord group) {
        byte[] key = new Fields(GROUP_KEY).add(STRING, name).toBytes();
        if (group == null) {
            return new SimpleRecord(timestampMs, key, null);
        }
        Fields value = new Fields(VALUE_VERSION)
                .add(
                        STRING,
                        group.getType() == GroupType.GROUP_TYPE_CLASSIC
                                ? group.getClassic().getProtocolType()
                                : "consumer")
                .add(INT32, group.getTargetEpoch());
        if (group.getEmptySinceMs() > 0) {
            value.add(NULLABLE_STRING, null)
                    .add(NULLABLE_STRING, null)
                    .add(INT64, group.getEmptySinceMs())
                    .add(INT32, 0);
            return new SimpleRecord(timestampMs, key, value.toBytes());
        }
        GroupDescription current = groups.get(name);
        if (current == null || !isAssigned(group) || current.groupEpoch() != group.getEpoch()) {
            return null;
        }
        value.add(NULLABLE_STRING, current.assignor())
                .add(NULLABLE_STRING, nullIfEmpty(group.getClassic().getLeader()))
                .add(INT64, timestampMs);
        return addMembers(value, current) ? new SimpleRecord(timestampMs, key, value.toBytes()) : null;
    }

    /** False if they are too large. */
    private boolean addMembers(Fields value, GroupDescription group) {
        ClassicView view = new ClassicView(group, image);
        value.add(INT32, group.members().size());
        for (GroupDescription.Member member : group.members()) {
            MemberStart start = member.start();
            value.add(STRING, start.memberId())
                    .add(NULLABLE_STRING, nullIfEmpty(start.instanceId()))
                    .add(STRING, start.clientId())
                    .add(STRING, start.clientHost())
                    .add(INT32, (int) start.rebalanceTimeoutMs())
                    .add(INT32, (int) start.sessionTimeoutMs())
                    .addBytes(view.subscription(member))
                    .addBytes(view.target(member));
            if (value.size() > GROUP_BYTES_MAX) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable String nullIfEmpty(String text) {
        return text.isEmpty() ? null : text;
    }
}
