package io.lograft.connect.migrate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.connect.log.LogReader;
import io.lograft.junit.LograftCluster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Here because it needs a broker. One topic is both the source and its copy, so a translation equals its offset. */
@Tag("integration")
class OffsetTranslationTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition SYNCS = new TopicPartition("syncs", 0);

    @Test
    void aGroupThatReadsOnAfterItsTranslationIsNotMovedBack() throws Exception {
        try (LograftCluster lograft = LograftCluster.start(1, Map.of())) {
            lograft.createTopic(ORDERS.topic(), 1);
            lograft.createTopic(SYNCS.topic(), 1);
            try (Producer producer = lograft.client().producer()) {
                for (int i = 0; i < 3; i++) {
                    producer.send(new ProducerRecord(ORDERS.topic(), new byte[1]))
                            .join();
                }
            }
            Map<String, Object> client = Map.of("bootstrap.servers", lograft.bootstrapServers());
            ForwardingAdmin admin = new ForwardingAdmin(client) {
                @Override
                public AlterConsumerGroupOffsetsResult alterConsumerGroupOffsets(
                        String group,
                        Map<TopicPartition, OffsetAndMetadata> offsets,
                        AlterConsumerGroupOffsetsOptions options) {
                    if (group.equals("first")) {
                        super.alterConsumerGroupOffsets("second", at(3), options)
                                .all()
                                .toCompletionStage()
                                .toCompletableFuture()
                                .join();
                    }
                    return super.alterConsumerGroupOffsets(group, offsets, options);
                }
            };
            SourceState state = new SourceState(Map.of(ORDERS, 3L), Map.of("first", at(1), "second", at(2)), Set.of());

            try (Cluster cluster = new Cluster("Lograft", admin, new LogReader(client))) {
                List<String> blockers = new OffsetTranslation(cluster, cluster, state).commit(SYNCS);

                assertEquals(1, cluster.offsets("first").get(ORDERS).offset());
                assertEquals(3, cluster.offsets("second").get(ORDERS).offset());
                assertEquals(1, blockers.size(), blockers.toString());
                assertTrue(blockers.get(0).startsWith("group second has members or later offsets"), blockers.get(0));
            }
        }
    }

    private static Map<TopicPartition, OffsetAndMetadata> at(long offset) {
        return Map.of(ORDERS, new OffsetAndMetadata(offset));
    }
}
