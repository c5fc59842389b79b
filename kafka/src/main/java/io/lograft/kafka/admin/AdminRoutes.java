package io.lograft.kafka.admin;

import io.lograft.kafka.request.Route;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;

/** The rows of the table of APIs. */
public final class AdminRoutes {
    private AdminRoutes() {}

    public static List<Route<?>> all() {
        return List.of(
                new Route<>(KafkaApi.CREATE_TOPICS, CreateTopicsRequestData::new, new CreateTopicsHandler()),
                new Route<>(
                        KafkaApi.CREATE_PARTITIONS, CreatePartitionsRequestData::new, new CreatePartitionsHandler()),
                new Route<>(KafkaApi.DELETE_TOPICS, DeleteTopicsRequestData::new, new DeleteTopicsHandler()));
    }
}
