package io.lograft.server.assembly;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.request.Audit;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.RequestListener;
import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricSink;
import io.lograft.features.api.monitoring.Readings;
import io.lograft.gateway.Gateway;
import io.lograft.kafka.KafkaObserver;
import io.lograft.metadata.balance.DiskSurvey;
import io.lograft.server.lag.GroupFigures;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * What a broker runs on. This is all that differs between a real broker and a simulated one.
 *
 * @param authorizer decides what callers may do
 * @param audit gets the broker's own record of changes, and returns the audit to use
 */
public record BrokerPlatform(
        Loops loops,
        Nets nets,
        Rng rng,
        NodeMemory memory,
        Authorizer authorizer,
        UnaryOperator<Audit> audit,
        Observers observers) {
    /**
     * The loops, as docs/design/threads.md describes them.
     *
     * @param background runs the work of features
     * @param monitoring samples lags, and runs health checks
     */
    public record Loops(
            List<? extends EventLoop> data,
            EventLoop intake,
            EventLoop liveness,
            EventLoop planner,
            EventLoop background,
            EventLoop monitoring) {
        /** Everything on one loop. */
        public static Loops all(EventLoop loop) {
            return new Loops(List.of(loop), loop, loop, loop, loop, loop);
        }
    }

    /**
     * The ways to other nodes.
     *
     * @param control reaches the controller
     * @param clients for what the node does on behalf of clients
     * @param asNode for the calls of the public API that the node makes for itself
     * @param callers for the calls that the gateway forwards with its caller's rights
     */
    public record Nets(
            Net control, Net replication, Net clients, Net asNode, Gateway.CallerNets callers, DiskSurvey disks) {
        /** Everything on one network that has no logins, and on which no broker reports its disks. */
        public static Nets all(Net net) {
            return new Nets(
                    net,
                    net,
                    net,
                    net,
                    (principal, subject, host) -> net,
                    (image, loop, then) -> then.accept(Map.of()));
        }
    }

    /** Where the broker's measurements go. */
    public record Observers(
            MetricSink metrics, RequestListener requests, KafkaObserver kafka, Consumer<GroupFigures> groups) {
        private static final Unobserved UNOBSERVED = new Unobserved();

        public static final Observers NONE =
                new Observers(UNOBSERVED, UNOBSERVED, (api, latencyNs, error) -> {}, groups -> {});
    }

    private static final class Unobserved implements MetricSink, RequestListener {
        @Override
        public void bindAll(MetricDefinition metric, Readings.Source source) {}

        @Override
        public void bindPool(String name, LongSupplier usedBytes, LongSupplier limitBytes) {}

        @Override
        public void onAnswered(RequestKind kind, long latencyNs, ErrorCode error) {}

        @Override
        public void onBytes(RequestKind kind, long bytes) {}
    }
}
