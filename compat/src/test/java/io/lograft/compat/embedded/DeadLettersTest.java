package io.lograft.compat.embedded;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.ConfigTarget;
import io.lograft.client.NewTopic;
import io.lograft.client.QueueWorker;
import io.lograft.client.WorkerConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Where a queue's dead records go. */
class DeadLettersTest extends QueueFixture {
    @Test
    void rejectedAndExhaustedRecordsBecomeDeadLetters() {
        String dead = createDeadLetterTopic("delete");
        configure(
                "share.delivery.count.limit=2",
                "share.retry.backoff.ms=0",
                "errors.deadletterqueue.topic.name=" + dead);
        send("a", "b", "c");
        try (QueueWorker worker = worker(1)) {
            next(worker, "a", 1).reject().join();
            next(worker, "b", 1).release().join();
            next(worker, "b", 2).release().join();
            next(worker, "c", 1).accept().join();
        }
        awaitCounts(0, 0, 0, 2);
        await().atMost(LIMIT).untilAsserted(() -> assertEquals(List.of("a", "b"), read(dead, readCommitted())));
    }

    @Test
    void aRecordThatIsTooLargeForItsLetterStaysUntilTheTopicTakesIt() {
        String dead = createDeadLetterTopic("delete");
        alter(ConfigTarget.topic(dead), Map.of("max.message.bytes", "10000"));
        configure("errors.deadletterqueue.topic.name=" + dead);
        String large = "a".repeat(20_000);
        send(large, "b");
        try (QueueWorker worker = worker(1)) {
            next(worker, large, 1).reject().join();
            next(worker, "b", 1).reject().join();
            awaitCause("dead-letters-blocked");
            await().atMost(LIMIT).untilAsserted(() -> assertEquals(List.of("b"), read(dead, readCommitted())));
            alter(ConfigTarget.topic(dead), Map.of("max.message.bytes", "30000"));
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertEquals(Set.of(large, "b"), Set.copyOf(read(dead, readCommitted()))));
        }
    }

    @Test
    void aQueueThatReadsItsDeadLetterTopicKeepsItsDeadRecords() {
        alter(ConfigTarget.topic(topic), Map.of("errors.deadletterqueue.group.enable", "true"));
        configure("errors.deadletterqueue.topic.name=" + topic);
        send("a");
        try (QueueWorker worker = worker(1)) {
            next(worker, "a", 1).reject().join();
            awaitCause("dead-letters-blocked");
        }
        assertEquals(List.of("a"), read(topic, readCommitted()));
    }

    @Test
    void aCompactedTopicCannotBeNamed() {
        String dead = createDeadLetterTopic("compact,delete");
        Throwable refusal = assertThrows(
                        CompletionException.class, () -> configure("errors.deadletterqueue.topic.name=" + dead))
                .getCause();
        assertEquals(ErrorCode.INVALID_CONFIG, ((LograftException) refusal).code());
        assertTrue(refusal.getMessage().contains("'" + dead + "' is compacted"), refusal.getMessage());
    }

    @Test
    void aTopicThatTurnsOutCompactedGetsNoLettersUntilItsPolicyChanges() {
        configure(
                "errors.deadletterqueue.topic.name=" + topic + "-dead",
                "errors.deadletterqueue.copy.record.enable=true");
        String dead = createDeadLetterTopic("compact");
        send("a");
        try (QueueWorker worker = worker(1)) {
            next(worker, "a", 1).reject().join();
            awaitCause("dead-letters-blocked");
            assertEquals(List.of(), read(dead, readCommitted()));
            alter(ConfigTarget.topic(dead), Map.of("cleanup.policy", "delete"));
            await().atMost(LIMIT).untilAsserted(() -> assertEquals(List.of("a"), read(dead, readCommitted())));
        }
    }

    @Test
    void aLetterThatWouldReturnToItsOriginIsDiscarded() {
        String dead = createDeadLetterTopic("delete");
        alter(ConfigTarget.topic(topic), Map.of("errors.deadletterqueue.group.enable", "true"));
        configure("errors.deadletterqueue.topic.name=" + dead, "errors.deadletterqueue.copy.record.enable=true");
        alter(ConfigTarget.group(dead), Map.of("errors.deadletterqueue.topic.name", topic));
        send("a");
        try (QueueWorker source = worker(1);
                QueueWorker deadLetters = cluster.client().worker(WorkerConfig.of(dead, dead))) {
            next(source, "a", 1).reject().join();
            next(deadLetters, "a", 1).reject().join();
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertEquals(
                            1,
                            cluster.admin()
                                    .queues()
                                    .describe(dead)
                                    .join()
                                    .partitions()
                                    .get(0)
                                    .getDiscarded()));
        }
        assertEquals(List.of("a"), read(topic, readCommitted()));
    }

    private String createDeadLetterTopic(String policy) {
        String name = topic + "-dead";
        cluster.admin()
                .createTopic(new NewTopic(
                        name, 1, 3, Map.of("errors.deadletterqueue.group.enable", "true", "cleanup.policy", policy)))
                .join();
        return name;
    }

    private void alter(ConfigTarget target, Map<String, String> settings) {
        cluster.admin().alterConfig(target, settings, List.of()).join();
    }
}
