package io.lograft.server.limit;

import static io.lograft.server.limit.ReachedLimits.grows;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.DataPlane;
import io.lograft.features.api.option.Option;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.op.PartitionLimit;
import io.lograft.server.grpc.ConnectionLimit;
import io.lograft.server.grpc.GrpcServer;
import io.lograft.server.limit.ReachedLimits.Limit;
import io.lograft.server.metrics.Metric;
import io.lograft.server.metrics.NodeMetrics;
import io.lograft.server.options.GroupOptions;
import io.lograft.server.options.LimitOptions;
import io.lograft.server.options.LiveOptions;
import io.lograft.server.options.TransactionOptions;
import io.lograft.server.store.NodeStore;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The limits at which a node refuses clients, and how each is observed. */
public final class ClientLimits {
    private static final long SAMPLE_INTERVAL_MS = 1_000;

    /** New groups are refused at 90% of their pool and new transactional IDs at 75%, so use stops just below that. */
    private static final double GROUP_STATE_FULL = 0.88;

    private static final double TRANSACTION_STATE_FULL = 0.73;
    private static final String MORE_HEAP = "restart the node with a larger heap (LOGRAFT_HEAP_OPTS=-Xmx...)";

    /** What the node stores. */
    public record State(DataPlane data, NodeStore store, Supplier<ClusterImage> images) {}

    private ClientLimits() {}

    /** Starts to sample on the loop, and binds the metric. */
    public static ReachedLimits watch(
            GrpcServer port,
            GrpcServer nodePort,
            State state,
            LongSupplier throttledLogins,
            NodeMetrics metrics,
            LiveOptions options,
            EventLoop loop) {
        ReachedLimits limits = new ReachedLimits(
                Stream.of(
                                ofPort(port, options),
                                Stream.of(ofNodePort(nodePort), ofLogins(throttledLogins)),
                                ofCoordinators(state.data(), metrics, options),
                                ofPartitions(state, metrics, options))
                        .flatMap(Function.identity())
                        .toList(),
                loop.clock());
        metrics.bindAll(Metric.LIMIT_REACHED, limits::read);
        loop.execute(() -> keepSampling(limits, loop));
        return limits;
    }

    private static void keepSampling(ReachedLimits limits, EventLoop loop) {
        limits.sample();
        loop.schedule(SAMPLE_INTERVAL_MS, () -> keepSampling(limits, loop));
    }

    private static Stream<Limit> ofPort(GrpcServer port, LiveOptions options) {
        String connections = "new connections";
        return Stream.of(
                option(
                        LimitOptions.CONNECTIONS_MAX,
                        options,
                        grows(() -> port.refusals(ConnectionLimit.TOTAL)),
                        connections),
                option(
                        LimitOptions.CONNECTIONS_PER_IP_MAX,
                        options,
                        grows(() -> port.refusals(ConnectionLimit.PER_ADDRESS)),
                        connections),
                option(
                        LimitOptions.CONNECTION_STATE_BYTES_MAX,
                        options,
                        grows(() -> port.refusals(ConnectionLimit.MEMORY)),
                        connections),
                new Limit(
                        "open_files",
                        grows(() -> port.refusals(ConnectionLimit.FILE_DESCRIPTORS)),
                        () -> "refuses new connections at its limit of open files, with " + port.connections()
                                + " connections",
                        "raise the limit (ulimit -n, LimitNOFILE) and restart the node"),
                new Limit(
                        "request_memory",
                        grows(() -> port.memoryRejections() - port.refusals(ConnectionLimit.MEMORY)),
                        () -> "ends requests for lack of memory; its log names the pool and the clients",
                        MORE_HEAP));
    }

    private static Limit ofNodePort(GrpcServer port) {
        return new Limit(
                "node_port_connections",
                grows(() -> port.refusals(ConnectionLimit.TOTAL) + port.refusals(ConnectionLimit.PER_ADDRESS)),
                () -> "refuses new connections to node.port, which has " + port.connections(),
                "let only nodes reach node.port, or set higher connections.max and connections.per.ip.max");
    }

    private static Limit ofLogins(LongSupplier throttled) {
        return new Limit(
                "failed_logins",
                grows(throttled),
                () -> "refuses logins from addresses that have had too many failed ones",
                "find the clients in the audit log, and correct their passwords or tokens");
    }

    private static Stream<Limit> ofCoordinators(DataPlane data, NodeMetrics metrics, LiveOptions options) {
        BooleanSupplier groupStateFull =
                () -> data.groups().stateBytes() > GROUP_STATE_FULL * options.get(GroupOptions.STATE_BYTES_MAX);
        BooleanSupplier membersRefused = grows(
                () -> metrics.kafka().refusedMembers() + metrics.requests().refusedMembers());
        return Stream.of(
                option(GroupOptions.STATE_BYTES_MAX, options, groupStateFull, "new groups"),
                option(
                        GroupOptions.MEMBERS_MAX,
                        options,
                        () -> membersRefused.getAsBoolean() && !groupStateFull.getAsBoolean(),
                        "new group members"),
                option(
                        TransactionOptions.STATE_BYTES_MAX,
                        options,
                        () -> data.transactions().stateBytes()
                                > TRANSACTION_STATE_FULL * options.get(TransactionOptions.STATE_BYTES_MAX),
                        "new transactional IDs"));
    }

    private static Stream<Limit> ofPartitions(State state, NodeMetrics metrics, LiveOptions options) {
        BooleanSupplier refused = grows(metrics.requests()::refusedPartitions);
        return Stream.of(
                option(
                        LimitOptions.PRODUCER_STATE_BYTES_MAX,
                        options,
                        grows(state.store()::producerRefusals),
                        "new producers"),
                new Limit(
                        PartitionLimit.SETTING,
                        () -> refused.getAsBoolean()
                                && PartitionLimit.isReached(state.images().get()),
                        () -> "refuses new partitions at " + PartitionLimit.SETTING + "="
                                + PartitionLimit.of(state.images().get()),
                        "add brokers, delete topics, or run lograft config set --cluster " + PartitionLimit.SETTING
                                + "=VALUE"));
    }

    private static Limit option(Option<?> option, LiveOptions options, BooleanSupplier reached, String refused) {
        return new Limit(
                option.name(),
                reached,
                () -> "refuses " + refused + " at " + option.name() + "=" + options.get(option),
                remedy(option));
    }

    private static String remedy(Option<?> option) {
        if (option.equals(GroupOptions.MEMBERS_MAX)) {
            return "split the group, or raise " + option.name() + " if it is below its maximum ("
                    + option.type().range() + ")";
        }
        return option.name().endsWith(".bytes.max")
                ? MORE_HEAP + ", or with a higher " + option.name() + " in its option file"
                : "lograft config set --cluster " + option.name() + "=VALUE";
    }
}
