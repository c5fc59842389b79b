package io.lograft.compat.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.compat.service.Workspace;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/** Writes plain, compressed, compacted and transactional records until it is closed. Every third transaction aborts. */
public final class SourceLoad implements AutoCloseable {
    public static final List<String> TOPICS = List.of("plain", "compressed", "compacted", "transactional");

    private final AtomicInteger rounds = new AtomicInteger();
    private final CompletableFuture<Void> writer;
    private volatile boolean closed;

    public SourceLoad(String servers) {
        writer = CompletableFuture.runAsync(() -> write(servers), task -> new Thread(task, "source-load").start());
    }

    /** Returns when so many more transactions have ended. */
    public void awaitRounds(int more) {
        int wanted = rounds.get() + more;
        Workspace.eventually().until(() -> writer.isDone() || rounds.get() >= wanted);
        writer.getNow(null);
    }

    /** Each has written 30 records to every topic. */
    public int rounds() {
        return rounds.get();
    }

    private void write(String servers) {
        try (var plain = TopicContents.producer(servers, Map.of());
                var compressed = TopicContents.producer(servers, Map.of("compression.type", "zstd"));
                var transactional =
                        TopicContents.producer(servers, Map.of("transactional.id", "load", "retry.backoff.ms", 10))) {
            transactional.initTransactions();
            for (int round = 0; !closed; round = rounds.incrementAndGet()) {
                transactional.beginTransaction();
                for (int number = 30 * round; number < 30 * (round + 1); number++) {
                    var unused = List.of(
                            plain.send(record("plain", number, number)),
                            compressed.send(record("compressed", number, number)),
                            plain.send(record("compacted", number % 7 == 0 ? number : number % 20, number)),
                            transactional.send(record("transactional", number, number)));
                }
                List.of(plain, compressed, transactional).forEach(KafkaProducer::flush);
                end(transactional, round % 3 != 0);
            }
        }
    }

    private static void end(KafkaProducer<String, String> producer, boolean commit) {
        try {
            if (commit) {
                producer.commitTransaction();
                return;
            }
        } catch (KafkaException abortable) {
            System.out.println("A commit failed, so its transaction aborts: " + abortable);
        }
        producer.abortTransaction();
    }

    private static ProducerRecord<String, String> record(String topic, int key, int number) {
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, "key" + key, "value " + number);
        record.headers().add("number", Integer.toString(number).getBytes(UTF_8));
        return record;
    }

    @Override
    public void close() {
        closed = true;
        writer.join();
    }
}
