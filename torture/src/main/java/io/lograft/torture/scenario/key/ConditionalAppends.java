package io.lograft.torture.scenario.key;

import com.google.protobuf.ByteString;
import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.PublishException;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.ReadKeyRequest;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.testkit.Await;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Report;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writers compete for a few keys with conditional appends, while each node in turn is killed and frozen. */
public final class ConditionalAppends implements BenchScenario {
    private static final String TOPIC = "registers";
    private static final int KEYS = 3;
    private static final int WRITERS = 6;
    private static final long FAULT_MS = 3_000;
    private static final int WRITES_BETWEEN_FAULTS = 20;

    @Override
    public String name() {
        return "conditional-appends";
    }

    @Override
    public String summary() {
        return "writers compete for keys with conditional appends while nodes are killed and frozen: the history is linearizable";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        List<RegisterHistory> keys =
                Stream.generate(RegisterHistory::new).limit(KEYS).toList();
        AtomicBoolean stopped = new AtomicBoolean();
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        try (LograftClient client = bench.cluster().admin().connect()) {
            client.admin()
                    .createTopic(new NewTopic(TOPIC, KEYS, Bench.NODES, Map.of("key.index.enable", "true")))
                    .join();
            List<Future<?>> writers = IntStream.range(0, WRITERS)
                    .<Future<?>>mapToObj(id -> threads.submit(() -> write(bench, id, keys, stopped), true))
                    .toList();
            for (int round = 0; round < bench.settings().rounds() * Bench.NODES; round++) {
                strike(bench, bench.cluster().node(1 + round % Bench.NODES), keys);
            }
            stopped.set(true);
            for (Future<?> writer : writers) {
                writer.get(Await.HANG_MS, TimeUnit.MILLISECONDS);
            }
            for (int key = 0; key < KEYS; key++) {
                keys.get(key).violations(stored(bench, client, key)).stream()
                        .limit(5)
                        .forEach(report::violated);
            }
            report.figure("conditional appends written", count(keys, RegisterHistory.Call::written));
            report.figure(
                    "conflicts",
                    count(
                            keys,
                            call -> call.value() != null && !call.written() && call.seen() != RegisterHistory.UNKNOWN));
        } finally {
            stopped.set(true);
            threads.shutdownNow();
        }
    }

    private static void strike(Bench bench, NodeProcess node, List<RegisterHistory> keys) throws Exception {
        awaitWrites(bench, keys);
        node.kill();
        awaitWrites(bench, keys);
        node.start();
        bench.awaitFullIsr();
        // Preferred leaders return, so that the node leads a key when it is frozen.
        bench.cluster().commandLine().run(List.of("topic", "elect-leaders", TOPIC));
        node.stop();
        bench.await().pass(FAULT_MS);
        node.resume();
        bench.awaitFullIsr();
        awaitWrites(bench, keys);
        bench.progress("node " + node.id() + " was killed and frozen");
    }

    private static void awaitWrites(Bench bench, List<RegisterHistory> keys) throws NotInTimeException {
        long before = count(keys, RegisterHistory.Call::written);
        bench.await()
                .until(
                        "conditional appends succeed",
                        Await.HANG_MS,
                        () -> count(keys, RegisterHistory.Call::written) >= before + WRITES_BETWEEN_FAULTS
                                ? null
                                : "too few");
    }

    private static long count(List<RegisterHistory> keys, Predicate<RegisterHistory.Call> wanted) {
        return keys.stream().mapToLong(key -> key.count(wanted)).sum();
    }

    /** Each key has the partition of its number. */
    private static void write(Bench bench, int id, List<RegisterHistory> keys, AtomicBoolean stopped) {
        SplittableRandom random = new SplittableRandom(id);
        try (LograftClient client = bench.cluster().admin().connect()) {
            for (int number = 0; !stopped.get(); number++) {
                int key = random.nextInt(KEYS);
                ByteString name = ByteString.copyFromUtf8("key " + key);
                long beganNs = bench.nowNs();
                long last = client
                        .messaging()
                        .readKey(ReadKeyRequest.newBuilder()
                                .setTopic(TOPIC)
                                .setPartition(key)
                                .setKey(name)
                                .setLatestOnly(true)
                                .build())
                        .join()
                        .getRecordsList()
                        .stream()
                        .mapToLong(ReceivedRecord::getOffset)
                        .max()
                        .orElse(-1);
                keys.get(key).add(new RegisterHistory.Call(beganNs, bench.nowNs(), null, last, last, false));
                keys.get(key)
                        .add(append(
                                bench,
                                client,
                                PublishRecord.newBuilder()
                                        .setPartition(key)
                                        .setKey(name)
                                        .setValue(ByteString.copyFromUtf8(id + "-" + number))
                                        .setExpectedKeyOffset(last)
                                        .build()));
            }
        }
    }

    private static RegisterHistory.Call append(Bench bench, LograftClient client, PublishRecord record) {
        long beganNs = bench.nowNs();
        long seen;
        boolean written = false;
        try {
            seen = client.messaging()
                    .publish(TOPIC, List.of(record))
                    .join()
                    .get(0)
                    .getOffset();
            written = true;
        } catch (CompletionException failed) {
            seen = failed.getCause() instanceof PublishException refused
                    ? refused.actualOffset().orElseThrow(() -> refused)
                    : RegisterHistory.UNKNOWN;
        }
        return new RegisterHistory.Call(
                beganNs, bench.nowNs(), record.getValue().toStringUtf8(), record.getExpectedKeyOffset(), seen, written);
    }

    /** By a consumer, which does not use the index. */
    private static List<RegisterHistory.Stored> stored(Bench bench, LograftClient client, int key)
            throws NotInTimeException {
        TopicPartition partition = new TopicPartition(TOPIC, key);
        List<RegisterHistory.Stored> log = new ArrayList<>();
        try (Consumer consumer = client.consumer(ConsumerConfig.of(Map.of("auto.offset.reset", "earliest")))) {
            long end = Objects.requireNonNull(
                    consumer.endOffsets(List.of(partition)).get(partition));
            consumer.assign(List.of(partition));
            bench.await().until("partition " + key + " is read", Await.HANG_MS, () -> {
                for (ConsumerRecord record : consumer.poll(Duration.ofMillis(100))) {
                    log.add(new RegisterHistory.Stored(
                            record.offset(), new String(record.value(), StandardCharsets.UTF_8)));
                }
                return consumer.position(partition) >= end ? null : "at " + log.size() + " of " + end;
            });
        }
        return log;
    }
}
