package io.lograft.kafka.group;

import io.lograft.kafka.request.Route;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;

/** The rows of the table of APIs. */
public final class GroupRoutes {
    private GroupRoutes() {}

    public static List<Route<?>> all() {
        return List.of(
                new Route<>(KafkaApi.FIND_COORDINATOR, FindCoordinatorRequestData::new, new FindCoordinatorHandler()),
                new Route<>(KafkaApi.OFFSET_COMMIT, OffsetCommitRequestData::new, new OffsetCommitHandler()),
                new Route<>(KafkaApi.TXN_OFFSET_COMMIT, TxnOffsetCommitRequestData::new, new TxnOffsetCommitHandler()),
                new Route<>(KafkaApi.OFFSET_FETCH, OffsetFetchRequestData::new, new OffsetFetchHandler()),
                new Route<>(KafkaApi.JOIN_GROUP, JoinGroupRequestData::new, ClassicHandlers::join),
                new Route<>(KafkaApi.SYNC_GROUP, SyncGroupRequestData::new, ClassicHandlers::sync),
                new Route<>(KafkaApi.HEARTBEAT, HeartbeatRequestData::new, ClassicHandlers::heartbeat),
                new Route<>(KafkaApi.LEAVE_GROUP, LeaveGroupRequestData::new, ClassicHandlers::leave),
                new Route<>(
                        KafkaApi.CONSUMER_GROUP_HEARTBEAT,
                        ConsumerGroupHeartbeatRequestData::new,
                        new ConsumerHeartbeatHandler()),
                new Route<>(KafkaApi.LIST_GROUPS, ListGroupsRequestData::new, DescribeHandlers::list),
                new Route<>(KafkaApi.DESCRIBE_GROUPS, DescribeGroupsRequestData::new, DescribeHandlers::classicGroups),
                new Route<>(
                        KafkaApi.CONSUMER_GROUP_DESCRIBE,
                        ConsumerGroupDescribeRequestData::new,
                        DescribeHandlers::consumerGroups),
                new Route<>(
                        KafkaApi.SHARE_GROUP_HEARTBEAT, ShareGroupHeartbeatRequestData::new, ShareMembers::heartbeat),
                new Route<>(KafkaApi.SHARE_GROUP_DESCRIBE, ShareGroupDescribeRequestData::new, ShareMembers::describe),
                new Route<>(
                        KafkaApi.DESCRIBE_SHARE_GROUP_OFFSETS,
                        DescribeShareGroupOffsetsRequestData::new,
                        ShareOffsets::describe),
                new Route<>(
                        KafkaApi.ALTER_SHARE_GROUP_OFFSETS,
                        AlterShareGroupOffsetsRequestData::new,
                        ShareOffsets::alter),
                new Route<>(
                        KafkaApi.DELETE_SHARE_GROUP_OFFSETS,
                        DeleteShareGroupOffsetsRequestData::new,
                        ShareOffsets::delete),
                new Route<>(KafkaApi.DELETE_GROUPS, DeleteGroupsRequestData::new, DeleteHandlers::groups),
                new Route<>(KafkaApi.OFFSET_DELETE, OffsetDeleteRequestData::new, DeleteHandlers::offsets));
    }
}
