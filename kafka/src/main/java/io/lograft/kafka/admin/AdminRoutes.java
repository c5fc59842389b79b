package io.lograft.kafka.admin;

import io.lograft.kafka.request.Route;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;

/** The rows of the table of APIs. */
public final class AdminRoutes {
    private AdminRoutes() {}

    public static List<Route<?>> all() {
        return List.of(
                new Route<>(KafkaApi.CREATE_TOPICS, CreateTopicsRequestData::new, new CreateTopicsHandler()),
                new Route<>(
                        KafkaApi.CREATE_PARTITIONS, CreatePartitionsRequestData::new, new CreatePartitionsHandler()),
                new Route<>(KafkaApi.DELETE_TOPICS, DeleteTopicsRequestData::new, new DeleteTopicsHandler()),
                new Route<>(KafkaApi.DESCRIBE_LOG_DIRS, DescribeLogDirsRequestData::new, new DescribeLogDirsHandler()),
                new Route<>(KafkaApi.ELECT_LEADERS, ElectLeadersRequestData::new, new ElectLeadersHandler()),
                new Route<>(
                        KafkaApi.ALTER_PARTITION_REASSIGNMENTS,
                        AlterPartitionReassignmentsRequestData::new,
                        new AlterPartitionReassignmentsHandler()),
                new Route<>(
                        KafkaApi.LIST_PARTITION_REASSIGNMENTS,
                        ListPartitionReassignmentsRequestData::new,
                        new ListPartitionReassignmentsHandler()),
                new Route<>(KafkaApi.DESCRIBE_QUORUM, DescribeQuorumRequestData::new, new DescribeQuorumHandler()),
                new Route<>(
                        KafkaApi.UNREGISTER_BROKER, UnregisterBrokerRequestData::new, new UnregisterBrokerHandler()));
    }
}
