import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Copies a topic with transactions. The copy fails halfway and restarts, and each record still arrives once. */
public class CopyExactlyOnce {
    private static final String INPUT = "example-copy-input";
    private static final String OUTPUT = "example-copy-output";
    private static final int RECORDS = 1_000;
    private static final ConsumerConfig READ_COMMITTED = ConsumerConfig.defaults()
            .with(ConsumerConfig.ISOLATION_LEVEL, "read_committed")
            .with(ConsumerConfig.AUTO_OFFSET_RESET, "earliest")
            .with(ConsumerConfig.ENABLE_AUTO_COMMIT, false)
            .with(ConsumerConfig.MAX_POLL_RECORDS, 100);

    public static void main(String[] args) {
        try (LograftClient client = LograftClient.connect(args[0])) {
            client.admin().createTopic(new NewTopic(INPUT, 1, NewTopic.DEFAULT)).join();
            client.admin().createTopic(new NewTopic(OUTPUT, 3, NewTopic.DEFAULT)).join();
            try (Producer producer = client.producer()) {
                for (int i = 0; i < RECORDS; i++) {
                    producer.send(new ProducerRecord(INPUT, ("key " + i).getBytes(UTF_8), "value".getBytes(UTF_8)));
                }
            }
            try {
                copy(client, 550);
            } catch (IllegalStateException failure) {
                System.out.println(failure.getMessage());
                copy(client, -1);
            }
            count(client);
        }
    }

    /** After any failure, run it again: the group's offsets match the committed output. */
    private static void copy(LograftClient client, long failAtOffset) {
        try (Consumer consumer = client.consumer(READ_COMMITTED.with(ConsumerConfig.GROUP_ID, "example-copy"));
                Producer producer = client.producer(
                        ProducerConfig.defaults().with(ProducerConfig.TRANSACTIONAL_ID, "example-copy-1"))) {
            producer.initTransactions();
            consumer.subscribe(List.of(INPUT));
            long next = 0;
            while (next < RECORDS) {
                List<ConsumerRecord> records = consumer.poll(Duration.ofSeconds(1));
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                producer.beginTransaction();
                for (ConsumerRecord record : records) {
                    producer.send(new ProducerRecord(OUTPUT, record.key(), record.value()));
                    offsets.put(record.partition(), OffsetAndMetadata.after(record));
                    next = record.offset() + 1;
                    if (record.offset() == failAtOffset) {
                        throw new IllegalStateException("failed at offset " + failAtOffset);
                    }
                }
                producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                producer.commitTransaction();
            }
        }
    }

    private static void count(LograftClient client) {
        try (Consumer consumer = client.consumer(READ_COMMITTED)) {
            consumer.assign(consumer.partitionsOf(OUTPUT));
            Set<String> keys = new HashSet<>();
            int duplicates = 0;
            while (keys.size() < RECORDS) {
                for (ConsumerRecord record : consumer.poll(Duration.ofSeconds(1))) {
                    duplicates += keys.add(new String(record.key(), UTF_8)) ? 0 : 1;
                }
            }
            System.out.println("copied " + keys.size() + " records, " + duplicates + " duplicates");
        }
    }
}
