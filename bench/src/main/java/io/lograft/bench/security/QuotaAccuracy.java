package io.lograft.bench.security;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.ByteString;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.lograft.base.real.SystemClock;
import io.lograft.bench.ReportCommand;
import io.lograft.bench.security.JavaClient.Kind;
import io.lograft.cli.load.Amount;
import io.lograft.cli.load.LoadConsumer;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.RandomPayload;
import io.lograft.cli.load.SendLoop;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.ClusterServiceGrpc;
import io.lograft.proto.v1.DescribeClusterRequest;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishStatus;
import io.lograft.proto.v1.QuotaEntity;
import io.lograft.testkit.tls.ClientAccess;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs each kind of load as fast as its quota allows, as a user of its own, and compares the rate with the quota. */
@Command(
        name = "quotas",
        description =
                "Compare the rates of throttled clients with their quotas. Exits with 1 if one is more than 10%% off.")
public final class QuotaAccuracy extends ReportCommand {
    private static final double TOLERANCE = 0.1;
    private static final int RECORD_BYTES = 1_024;
    private static final int BATCH_BYTES = 64 << 10;
    private static final int CALLS_IN_FLIGHT = 16;
    private static final int UNTHROTTLED_SECONDS = 3;
    private static final int MIB = 1 << 20;

    /** One partition, so one node's quota applies. */
    private static final String ONE_LEADER = "one-leader";

    private static final String ALL_LEADERS = "all-leaders";
    private static final String BACKLOG = "backlog";

    @Option(names = "--mib", description = "The produce and fetch quotas, in MiB/s.")
    private double mib = 2;

    @Option(names = "--requests", description = "The request quota, per second.")
    private int requests = 100;

    @Option(names = "--warm-up", description = "Seconds of each load before measuring.")
    private int warmUp = 4;

    @Option(names = "--seconds", description = "Measured seconds of each load.")
    private int seconds = 6;

    private final RandomPayload payload = new RandomPayload(RECORD_BYTES, 17);

    /** A load that uses {@code nodes} nodes, each of which allows the whole quota. */
    private record Load(String title, String key, String topic, int nodes, BiConsumer<ClientAccess, RateMeter> run) {
        boolean countsRequests() {
            return key.equals("request_rate");
        }
    }

    private List<Load> loads() {
        String produce = "producer_byte_rate";
        List<Load> loads = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            String client = ", client " + kind;
            loads.add(new Load(
                    "produce" + client,
                    produce,
                    ONE_LEADER,
                    1,
                    (access, meter) -> produce(kind, access, ONE_LEADER, 1, meter)));
            loads.add(new Load(
                    "fetch" + client, "consumer_byte_rate", BACKLOG, 1, (access, meter) -> fetch(kind, access, meter)));
        }
        loads.add(new Load(
                "produce to three leaders, client lograft",
                produce,
                ALL_LEADERS,
                SecureCluster.NODES,
                (access, meter) -> produce(Kind.lograft, access, ALL_LEADERS, SecureCluster.NODES, meter)));
        loads.add(new Load("Publish, gRPC stub", produce, ONE_LEADER, 1, this::publish));
        loads.add(new Load("DescribeCluster, gRPC stub", "request_rate", BACKLOG, 1, QuotaAccuracy::describe));
        loads.add(new Load("ListOffsets, client kafka", "request_rate", BACKLOG, 1, QuotaAccuracy::listOffsets));
        return loads;
    }

    @Override
    protected int run(Path work) throws Exception {
        List<Load> loads = loads();
        try (SecureCluster cluster = new SecureCluster(work)) {
            List<ClientAccess> users = new ArrayList<>();
            for (Load load : loads) {
                String user = "user-" + users.size();
                users.add(cluster.admit(user, load.topic()));
                cluster.admin()
                        .security()
                        .alterQuota(AlterQuotaRequest.newBuilder()
                                .setEntity(QuotaEntity.newBuilder().setUser(user))
                                .putSet(load.key(), quota(load))
                                .build())
                        .join();
            }
            // A node that knows the topics also knows the earlier ACLs and quotas.
            cluster.createTopic(ONE_LEADER, 1);
            cluster.createTopic(ALL_LEADERS, SecureCluster.NODES);
            cluster.createTopic(BACKLOG, 1);
            fillBacklog(cluster.nodes().admin());
            System.out.println(
                    "| Load | Quota | Nodes | Measured | Deviation | Without a quota, at least |\n|---|---|---|---|---|---|");
            boolean held = true;
            for (int i = 0; i < loads.size(); i++) {
                held &= measure(loads.get(i), users.get(i), cluster.nodes().admin());
            }
            results.save("quotas");
            return held ? 0 : 1;
        }
    }

    private double quota(Load load) {
        return load.countsRequests() ? requests : Math.rint(mib * MIB);
    }

    private boolean measure(Load load, ClientAccess user, ClientAccess unthrottled) {
        // Warms up the code, and shows whether the machine could exceed the quota.
        RateMeter free = new RateMeter(0, UNTHROTTLED_SECONDS);
        load.run().accept(unthrottled, free);
        RateMeter meter = new RateMeter(warmUp, seconds);
        load.run().accept(user, meter);
        double deviation = meter.perSecond() / (quota(load) * load.nodes()) - 1;
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %d | %s | %+.1f%% | %s |%n",
                load.title(),
                shown(load, quota(load)),
                load.nodes(),
                shown(load, meter.perSecond()),
                100 * deviation,
                shown(load, free.total() / UNTHROTTLED_SECONDS));
        results.add("deviation, %", 100 * Math.abs(deviation));
        return Math.abs(deviation) <= TOLERANCE;
    }

    private static String shown(Load load, double rate) {
        return load.countsRequests()
                ? String.format(Locale.ROOT, "%.1f requests/s", rate)
                : String.format(Locale.ROOT, "%.2f MiB/s", rate / MIB);
    }

    /** Much more than the quota lets a consumer read, so that the backlog's end is not taken for throttling. */
    private void fillBacklog(ClientAccess admin) {
        try (JavaClient client = new JavaClient(Kind.lograft, admin);
                LoadProducer producer = client.producer(BACKLOG, 1, BATCH_BYTES)) {
            long records = (long) ((64 + 3 * mib * (warmUp + seconds)) * MIB / RECORD_BYTES);
            new SendLoop(producer, new SystemClock(), SendLoop.UNLIMITED).send(payload, Amount.ofRecords(records));
        }
    }

    private void produce(Kind kind, ClientAccess access, String topic, int partitions, RateMeter meter) {
        AtomicReference<Throwable> failure = new AtomicReference<>();
        LoadProducer.Callback counting = new LoadProducer.Callback() {
            @Override
            public void acknowledged(int partition) {
                meter.add(RECORD_BYTES);
            }

            @Override
            public void failed(Throwable why) {
                failure.compareAndSet(null, why);
            }
        };
        try (JavaClient client = new JavaClient(kind, access);
                LoadProducer producer = client.producer(topic, partitions, BATCH_BYTES)) {
            while (meter.isRunning()) {
                producer.send(payload.next(0), counting);
            }
            producer.flush();
        }
        if (failure.get() != null) {
            throw new IllegalStateException("a throttled send failed", failure.get());
        }
    }

    private static void fetch(Kind kind, ClientAccess access, RateMeter meter) {
        try (JavaClient client = new JavaClient(kind, access);
                LoadConsumer consumer = client.consumer(BACKLOG)) {
            while (meter.isRunning()) {
                consumer.poll(100, value -> meter.add(RECORD_BYTES));
            }
        }
    }

    private void publish(ClientAccess access, RateMeter meter) {
        PublishRecord record = PublishRecord.newBuilder()
                .setValue(ByteString.copyFrom(payload.next(0)))
                .build();
        PublishRequest request = PublishRequest.newBuilder()
                .setTopic(ONE_LEADER)
                .addAllRecords(Collections.nCopies(4 * BATCH_BYTES / RECORD_BYTES, record))
                .build();
        ManagedChannel channel = firstNode(access);
        try {
            while (meter.isRunning()) {
                for (PublishStatus status : MessagingServiceGrpc.newBlockingStub(channel)
                        .publish(request)
                        .getStatusesList()) {
                    if (status.hasError()) {
                        throw new IllegalStateException("a throttled Publish failed: "
                                + status.getError().getMessage());
                    }
                    meter.add(RECORD_BYTES);
                }
            }
        } finally {
            channel.shutdownNow();
        }
    }

    private static void describe(ClientAccess access, RateMeter meter) {
        ManagedChannel channel = firstNode(access);
        try {
            // Each call waits for the controller, so a single caller might not reach the quota.
            var stub = ClusterServiceGrpc.newFutureStub(channel);
            Queue<Future<?>> calls = new ArrayDeque<>();
            while (meter.isRunning()) {
                calls.add(stub.describeCluster(DescribeClusterRequest.getDefaultInstance()));
                if (calls.size() == CALLS_IN_FLIGHT) {
                    Futures.getUnchecked(calls.remove());
                    meter.add(1);
                }
            }
        } finally {
            channel.shutdownNow();
        }
    }

    private static ManagedChannel firstNode(ClientAccess access) {
        return Grpc.newChannelBuilder(access.bootstrapServers().split(",", -1)[0], access.channelCredentials())
                .build();
    }

    private static void listOffsets(ClientAccess access, RateMeter meter) {
        List<TopicPartition> partition = List.of(new TopicPartition(BACKLOG, 0));
        try (var consumer =
                new KafkaConsumer<>(access.kafka(Map.of()), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            // Without an assignment the consumer would also request metadata each time.
            consumer.assign(partition);
            while (meter.isRunning()) {
                consumer.endOffsets(partition);
                meter.add(1);
            }
        }
    }
}
