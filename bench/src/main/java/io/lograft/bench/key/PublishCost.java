package io.lograft.bench.key;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.lograft.bench.ReportCommand;
import io.lograft.bench.compare.LograftCluster;
import io.lograft.client.Admin;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishResponse;
import io.lograft.proto.v1.PublishStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Publishes the same keyed records to three topics of one cluster. */
@Command(
        name = "publish",
        description = "Compare the rate of Publish with message IDs, and with a key index, to that with neither.")
public final class PublishCost extends ReportCommand {
    private static final int PARTITIONS = 6;
    private static final int CALLERS = 24;
    private static final int RECORDS = 64;
    private static final long SLICE_MS = 1_000;

    @Option(names = "--record-bytes", description = "The size of a value.")
    private int recordBytes = 1_024;

    @Option(names = "--rounds", description = "Measured slices of each topic.")
    private int rounds = 30;

    @Option(names = "--warm-up", description = "Slices of each topic before measuring.")
    private int warmUp = 40;

    private final AtomicLong numbers = new AtomicLong();

    @Override
    protected int run(Path work) throws Exception {
        require(
                rounds >= 2 && warmUp >= 0,
                "an interval needs --rounds of at least 2, and --warm-up cannot be negative");
        try (LograftCluster cluster =
                        LograftCluster.withHeap("-Xmx2g", work.resolve("lograft"), distribution(), null, Map.of());
                LograftClient client = cluster.admin().connect()) {
            List<ManagedChannel> channels = Arrays.stream(
                            cluster.bootstrapServers().split(",", -1))
                    .map(node -> ManagedChannelBuilder.forTarget(node)
                            .usePlaintext()
                            .directExecutor()
                            .build())
                    .toList();
            try {
                measure(client.admin(), channels);
            } finally {
                channels.forEach(ManagedChannel::shutdownNow);
            }
        }
        results.save("keys-publish");
        return 0;
    }

    private void measure(Admin admin, List<ManagedChannel> channels) {
        List<String> topics = List.of("plain", "ids", "index");
        List<DoubleSupplier> sides = new ArrayList<>();
        for (String topic : topics) {
            admin.createTopic(new NewTopic(
                            topic, PARTITIONS, 3, Map.of("key.index.enable", String.valueOf(topic.equals("index")))))
                    .join();
            sides.add(() -> slice(topic, channels));
        }
        var unused = Slices.run(sides, warmUp);
        double[][] rates = Slices.run(sides, rounds);
        System.out.println("| topic | records/s | ratio (95% interval) |\n|---|---|---|");
        for (int side = 0; side < sides.size(); side++) {
            results.add(topics.get(side) + ": records/s", Slices.mean(rates[side]));
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,.0f | %s |%n",
                    topics.get(side),
                    Slices.mean(rates[side]),
                    Slices.ratio(rates[side], rates[0]));
        }
    }

    private double slice(String topic, List<ManagedChannel> channels) {
        long beganNs = System.nanoTime();
        long before = numbers.get();
        IntStream.range(0, CALLERS)
                .mapToObj(caller -> {
                    CompletableFuture<Void> done = new CompletableFuture<>();
                    call(topic, channels.get(caller % channels.size()), beganNs + SLICE_MS * 1_000_000, done);
                    return done;
                })
                .toList()
                .forEach(CompletableFuture::join);
        return (numbers.get() - before) * 1e9 / (System.nanoTime() - beganNs);
    }

    private void call(String topic, ManagedChannel channel, long untilNs, CompletableFuture<Void> done) {
        ByteString value = ByteString.copyFrom(new byte[recordBytes]);
        PublishRequest.Builder request = PublishRequest.newBuilder().setTopic(topic);
        for (int i = 0; i < RECORDS; i++) {
            long number = numbers.incrementAndGet();
            request.addRecordsBuilder()
                    .setKey(ByteString.copyFromUtf8("key " + number))
                    .setValue(value)
                    .setMessageId(topic.equals("ids") ? new UUID(number, ~number).toString() : "");
        }
        MessagingServiceGrpc.newStub(channel).publish(request.build(), new StreamObserver<>() {
            @Override
            public void onNext(PublishResponse response) {
                response.getStatusesList().stream()
                        .filter(PublishStatus::hasError)
                        .forEach(status -> onError(
                                new IllegalStateException(status.getError().getMessage())));
            }

            @Override
            public void onError(Throwable failure) {
                done.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                if (System.nanoTime() < untilNs && !done.isDone()) {
                    call(topic, channel, untilNs, done);
                } else {
                    done.complete(null);
                }
            }
        });
    }
}
