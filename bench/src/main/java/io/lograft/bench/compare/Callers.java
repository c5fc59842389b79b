package io.lograft.bench.compare;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.lograft.base.Clock;
import io.lograft.cli.load.Latencies;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.Payload;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishStatus;
import io.lograft.proto.v1.PublishStreamRequest;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.NullMarked;

/** Threads that each send one request after the other: a transaction, or records through a stub. Latencies are those of requests. */
@NullMarked
final class Callers implements Workload {
    static final int RECORDS_PER_TRANSACTION = 10;

    /** With 1 KiB records, as large as the producers' batches. */
    private static final int RECORDS_PER_PUBLISH = 64;

    private static final int DIGITS = 3;

    /** With six streams, 24 MiB are in flight, which is close to the buffer of a producer. */
    private static final int STREAM_WINDOW = 64;

    /** Once {@code window} requests are in flight, {@code receive} waits for the response to the oldest. */
    private record Caller(int window, Runnable send, Runnable receive, Runnable close) {
        static Caller blocking(Runnable call, Runnable close) {
            return new Caller(1, call, () -> {}, close);
        }
    }

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Caller> callers;
    private final int recordsPerCall;
    private final int recordBytes;
    private final Clock clock;

    private Callers(Cell cell, int recordsPerCall, Clock clock, IntFunction<Caller> connect) {
        this.recordsPerCall = recordsPerCall;
        this.recordBytes = cell.recordBytes();
        this.clock = clock;
        this.callers = inParallel(cell.producers(), connect);
    }

    static Callers transactions(Topic topic, Cell cell, Payload payload) {
        List<byte[]> values = values(payload, RECORDS_PER_TRANSACTION);
        return new Callers(cell, values.size(), topic.clock(), index -> {
            TransactionalProducer producer =
                    topic.contestant().transactionalProducer("producer-" + index, cell.settings());
            return Caller.blocking(() -> producer.commit(topic.name(), cell.partitions(), values), producer::close);
        });
    }

    /** Each caller has a generated blocking stub with its own channel to one of the nodes, and knows nothing of leaders. */
    static Callers publish(Topic topic, Cell cell, Payload payload, Gateways gateways) {
        PublishRequest request = PublishRequest.newBuilder()
                .setTopic(topic.name())
                .addAllRecords(records(payload))
                .build();
        return new Callers(cell, RECORDS_PER_PUBLISH, topic.clock(), index -> {
            ManagedChannel channel = gateways.open();
            return Caller.blocking(() -> publish(channel, request), channel::shutdownNow);
        });
    }

    private static void publish(ManagedChannel channel, PublishRequest request) {
        try {
            requireWritten(MessagingServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(Contestant.DELIVERY_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .publish(request)
                    .getStatusesList());
        } catch (StatusRuntimeException failed) {
            throw new UnacknowledgedException("Publish failed: " + failed.getMessage());
        }
    }

    /** Each caller has a {@code PublishStream} with its own channel. */
    static Callers publishStream(Topic topic, Cell cell, Payload payload, Gateways gateways) {
        PublishStreamRequest request = PublishStreamRequest.newBuilder()
                .setTopic(topic.name())
                .addAllRecords(records(payload))
                .build();
        return new Callers(cell, RECORDS_PER_PUBLISH, topic.clock(), index -> {
            var stream = new StubStream<>(gateways, MessagingServiceGrpc.getPublishStreamMethod());
            return new Caller(
                    STREAM_WINDOW,
                    () -> stream.write(request),
                    () -> requireWritten(stream.read().getStatusesList()),
                    stream::close);
        });
    }

    private static void requireWritten(List<PublishStatus> statuses) {
        for (PublishStatus status : statuses) {
            if (status.hasError()) {
                throw new UnacknowledgedException(
                        "a node refused a record: " + status.getError().getMessage());
            }
        }
    }

    private static List<PublishRecord> records(Payload payload) {
        return values(payload, RECORDS_PER_PUBLISH).stream()
                .map(value -> PublishRecord.newBuilder()
                        .setValue(ByteString.copyFrom(value))
                        .build())
                .toList();
    }

    private static List<byte[]> values(Payload payload, int count) {
        return Stream.generate(() -> payload.next(0)).limit(count).toList();
    }

    @Override
    public LoadFigures run(long ms) {
        long startNs = clock.monotonicNs();
        long endNs = startNs + TimeUnit.MILLISECONDS.toNanos(ms);
        List<Histogram> results = inParallel(callers.size(), index -> callUntil(callers.get(index), endNs));
        long tookNs = clock.monotonicNs() - startNs;
        Histogram latencies = new Histogram(DIGITS);
        results.forEach(latencies::add);
        long records = latencies.getTotalCount() * recordsPerCall;
        return new LoadFigures(records, records * recordBytes, tookNs, Latencies.of(latencies), new TreeMap<>());
    }

    private Histogram callUntil(Caller caller, long endNs) {
        Histogram latencies = new Histogram(DIGITS);
        Queue<Long> sentNs = new ArrayDeque<>();
        do {
            do {
                sentNs.add(clock.monotonicNs());
                caller.send().run();
            } while (sentNs.size() < caller.window());
            receive(caller, sentNs.remove(), latencies);
        } while (clock.monotonicNs() < endNs);
        sentNs.forEach(beginNs -> receive(caller, beginNs, latencies));
        return latencies;
    }

    private void receive(Caller caller, long beginNs, Histogram latencies) {
        caller.receive().run();
        latencies.recordValue(clock.monotonicNs() - beginNs);
    }

    private <T> List<T> inParallel(int count, IntFunction<T> task) {
        List<CompletableFuture<T>> running = IntStream.range(0, count)
                .mapToObj(index -> CompletableFuture.supplyAsync(() -> task.apply(index), threads))
                .toList();
        try {
            return running.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof UnacknowledgedException cause ? cause : failure;
        }
    }

    @Override
    public void close() {
        callers.forEach(caller -> caller.close().run());
        threads.shutdownNow();
    }
}
