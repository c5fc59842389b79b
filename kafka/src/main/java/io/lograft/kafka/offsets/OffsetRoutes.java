package io.lograft.kafka.offsets;

import io.lograft.kafka.request.Route;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;

/** The rows of the table of APIs. */
public final class OffsetRoutes {
    private OffsetRoutes() {}

    public static List<Route<?>> all() {
        return List.of(
                new Route<>(KafkaApi.LIST_OFFSETS, ListOffsetsRequestData::new, new ListOffsetsHandler()),
                new Route<>(
                        KafkaApi.OFFSET_FOR_LEADER_EPOCH, OffsetForLeaderEpochRequestData::new, new EpochEndHandler()),
                new Route<>(KafkaApi.DELETE_RECORDS, DeleteRecordsRequestData::new, new DeleteRecordsHandler()));
    }
}
