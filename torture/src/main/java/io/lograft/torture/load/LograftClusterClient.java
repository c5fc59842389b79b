package io.lograft.torture.load;

import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.LograftClient;
import io.lograft.client.RebalanceListener;
import io.lograft.testkit.tls.ClientAccess;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.IntConsumer;

/** Lograft's own Java client, with its defaults. */
public final class LograftClusterClient implements ClusterClient {
    private final LograftClient client;
    private final ConsumerConfig consumers;

    public LograftClusterClient(ClientAccess access) {
        this.client = access.connect();
        this.consumers = ConsumerConfig.defaults().with(ConsumerConfig.CLIENT_RACK, access.rack());
    }

    @Override
    public RecordSender newSender(String topic) {
        return new LograftSender(client.producer(), topic);
    }

    @Override
    public RecordReader newReader(String topic, List<Integer> partitions) {
        return reader(topic, partitions, "read_uncommitted");
    }

    @Override
    public RecordReader newCommittedReader(String topic, List<Integer> partitions) {
        return reader(topic, partitions, "read_committed");
    }

    private RecordReader reader(String topic, List<Integer> partitions, String isolationLevel) {
        return new LograftReader(
                client.consumer(consumers.with(ConsumerConfig.ISOLATION_LEVEL, isolationLevel)),
                partitions.stream()
                        .map(partition -> new TopicPartition(topic, partition))
                        .toList());
    }

    @Override
    public CommittingMember newMember(String topic, String group, IntConsumer onRevoked) {
        Consumer consumer = client.consumer(
                consumers.with(ConsumerConfig.GROUP_ID, group).with(ConsumerConfig.ENABLE_AUTO_COMMIT, "false"));
        consumer.subscribe(List.of(topic), new RebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                onRevoked.accept(partitions.size());
            }
        });
        return new CommittingMember() {
            @Override
            public boolean poll(Duration limit) {
                return !consumer.poll(limit).isEmpty();
            }

            @Override
            public void commit() {
                consumer.commitSync();
            }

            @Override
            public void close() {
                consumer.close();
            }
        };
    }

    @Override
    public long endOffset(String topic, int partition) {
        TopicPartition wanted = new TopicPartition(topic, partition);
        try (Consumer consumer = client.consumer()) {
            return consumer.endOffsets(List.of(wanted)).get(wanted);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
