package io.lograft.kafka.config;

import io.lograft.kafka.request.Route;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;

/** The rows of the table of APIs. */
public final class ConfigRoutes {
    private ConfigRoutes() {}

    public static List<Route<?>> all() {
        return List.of(
                new Route<>(KafkaApi.DESCRIBE_CONFIGS, DescribeConfigsRequestData::new, new DescribeConfigsHandler()),
                new Route<>(KafkaApi.ALTER_CONFIGS, AlterConfigsRequestData::new, new AlterConfigsHandler()),
                new Route<>(
                        KafkaApi.INCREMENTAL_ALTER_CONFIGS,
                        IncrementalAlterConfigsRequestData::new,
                        new IncrementalAlterConfigsHandler()),
                new Route<>(
                        KafkaApi.LIST_CONFIG_RESOURCES,
                        ListConfigResourcesRequestData::new,
                        new ListConfigResourcesHandler()));
    }
}
