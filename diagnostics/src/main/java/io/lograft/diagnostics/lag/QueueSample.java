package io.lograft.diagnostics.lag;

import io.lograft.base.TopicPartition;
import io.lograft.client.QueueDescription;
import io.lograft.proto.v1.QueuePartition;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A queue at one moment.
 *
 * @param transactionStarts of each partition's oldest open transaction; empty unless the queue waits for transactions
 */
record QueueSample(
        QueueDescription queue,
        Map<TopicPartition, QueuePartition> partitions,
        Map<TopicPartition, Long> transactionStarts) {
    QueueSample(QueueDescription queue, Map<TopicPartition, Long> transactionStarts) {
        this(
                queue,
                queue.partitions().stream().collect(Collectors.toMap(QueueSample::name, each -> each)),
                transactionStarts);
    }

    static TopicPartition name(QueuePartition each) {
        return new TopicPartition(each.getTopic(), each.getPartition());
    }
}
