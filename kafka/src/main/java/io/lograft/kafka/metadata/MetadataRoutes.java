package io.lograft.kafka.metadata;

import io.lograft.kafka.request.Route;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;

/** The rows of the table of APIs. */
public final class MetadataRoutes {
    private MetadataRoutes() {}

    public static List<Route<?>> all(Supplier<List<KafkaApi>> served) {
        return List.of(
                new Route<>(KafkaApi.API_VERSIONS, ApiVersionsRequestData::new, new ApiVersionsHandler(served)),
                new Route<>(KafkaApi.METADATA, MetadataRequestData::new, new MetadataHandler()),
                new Route<>(KafkaApi.DESCRIBE_CLUSTER, DescribeClusterRequestData::new, new DescribeClusterHandler()),
                new Route<>(
                        KafkaApi.DESCRIBE_TOPIC_PARTITIONS,
                        DescribeTopicPartitionsRequestData::new,
                        new DescribeTopicPartitionsHandler()),
                new Route<>(KafkaApi.UPDATE_FEATURES, UpdateFeaturesRequestData::new, new UpdateFeaturesHandler()));
    }
}
