package io.lograft.kafka.transaction;

import io.lograft.kafka.request.Route;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;

/** The rows of the table of APIs. */
public final class TransactionRoutes {
    private TransactionRoutes() {}

    public static List<Route<?>> all() {
        return List.of(
                new Route<>(
                        KafkaApi.ADD_PARTITIONS_TO_TXN,
                        AddPartitionsToTxnRequestData::new,
                        ProducerHandlers::addPartitions),
                new Route<>(KafkaApi.ADD_OFFSETS_TO_TXN, AddOffsetsToTxnRequestData::new, ProducerHandlers::addGroup),
                new Route<>(KafkaApi.END_TXN, EndTxnRequestData::new, ProducerHandlers::end),
                new Route<>(KafkaApi.WRITE_TXN_MARKERS, WriteTxnMarkersRequestData::new, PartitionHandlers::abort),
                new Route<>(
                        KafkaApi.DESCRIBE_PRODUCERS,
                        DescribeProducersRequestData::new,
                        PartitionHandlers::describeProducers),
                new Route<>(
                        KafkaApi.DESCRIBE_TRANSACTIONS, DescribeTransactionsRequestData::new, StateHandlers::describe),
                new Route<>(KafkaApi.LIST_TRANSACTIONS, ListTransactionsRequestData::new, StateHandlers::list));
    }
}
