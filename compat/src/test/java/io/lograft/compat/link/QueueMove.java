package io.lograft.compat.link;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.client.LinkAdmin;
import io.lograft.client.LograftClient;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.CreateLinkRequest;
import io.lograft.proto.v1.DeleteLinkRequest;
import io.lograft.proto.v1.PromoteLinkRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Moves a queue with a backlog through a link, from Kafka or Lograft. The topic, the queue and the link have one name. */
final class QueueMove {
    private static final String NAME = "jobs";
    private static final String ISOLATION = "share.isolation.level";
    private static final List<String> RECORDS = List.of("finished first", "finished last", "waiting");

    private QueueMove() {}

    /** Finishes two records, and returns the start offset that the source reports, at which the target has continued. */
    static long check(String source, String target) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", source));
                var producer = TopicContents.producer(source, Map.of());
                LograftClient client = LograftClient.connect(target)) {
            admin.createTopics(List.of(new NewTopic(NAME, 1, (short) 1))).all().get();
            set(source, ISOLATION, "read_uncommitted");
            set(source, "share.auto.offset.reset", "earliest");

            LinkAdmin links = client.admin().links();
            links.create(CreateLinkRequest.newBuilder()
                            .setLink(ClusterLink.newBuilder()
                                    .setName(NAME)
                                    .setTopics(NAME)
                                    .setBootstrapServers(source))
                            .build())
                    .join();
            set(target, "share.auto.offset.reset", "latest");
            try (var worker = worker(source)) {
                for (String finished : RECORDS.subList(0, 2)) {
                    producer.send(new ProducerRecord<>(NAME, finished)).get();
                    assertEquals(finished, next(worker));
                    worker.commitSync();
                }
                assertRefused(links, "stop its consumers");
            }
            try (Admin copy = Admin.create(Map.of("bootstrap.servers", target))) {
                eventually()
                        .ignoreExceptions()
                        .untilAsserted(() -> assertEquals(2, startOffset(copy), "while it is drained"));
            }
            producer.send(new ProducerRecord<>(NAME, RECORDS.get(2))).get();
            eventually().untilAsserted(() -> assertRefused(links, ISOLATION + "='read_uncommitted'"));
            set(target, ISOLATION, "read_uncommitted");
            promote(links);
            links.delete(DeleteLinkRequest.newBuilder().setName(NAME).build()).join();
            long start = startOffset(admin);
            try (var worker = worker(target)) {
                assertEquals(RECORDS.get((int) start), next(worker));
            }
            return start;
        }
    }

    private static long startOffset(Admin admin) throws Exception {
        return admin.listShareGroupOffsets(Map.of(NAME, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(NAME)
                .get()
                .get(new TopicPartition(NAME, 0))
                .startOffset();
    }

    private static void promote(LinkAdmin links) {
        links.promote(PromoteLinkRequest.newBuilder().setName(NAME).build()).join();
    }

    private static void assertRefused(LinkAdmin links, String reason) {
        String refusal =
                assertThrows(CompletionException.class, () -> promote(links)).getMessage();
        assertTrue(refusal.contains(reason), refusal);
    }

    private static void set(String servers, String key, String value) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, NAME),
                            List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }

    private static KafkaShareConsumer<String, String> worker(String servers) {
        var worker = new KafkaShareConsumer<>(
                Map.<String, Object>of("bootstrap.servers", servers, "group.id", NAME),
                new StringDeserializer(),
                new StringDeserializer());
        worker.subscribe(List.of(NAME));
        return worker;
    }

    private static String next(KafkaShareConsumer<String, String> worker) {
        return eventually()
                .until(() -> worker.poll(Duration.ofMillis(100)), records -> !records.isEmpty())
                .iterator()
                .next()
                .value();
    }
}
