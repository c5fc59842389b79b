package io.lograft.server;

import io.lograft.base.Clock;
import io.lograft.base.Latencies;
import io.lograft.base.Version;
import io.lograft.broker.partition.Racks;
import io.lograft.dataplane.api.DataPlaneMetrics;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.transaction.TransactionCoordinator;
import io.lograft.gateway.Gateway;
import io.lograft.metadata.controller.Controller;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.LostData;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.Losses;
import io.lograft.server.bridge.LossWatch;
import io.lograft.server.health.ReplicaProblems;
import io.lograft.server.metrics.DiskMetrics;
import io.lograft.server.metrics.Metric;
import io.lograft.server.metrics.NodeMetrics;
import io.lograft.server.metrics.RaftMetrics;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.security.NodeSecurity;
import io.lograft.server.store.NodeStore;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Binds the figures of a node's parts to their names on the metrics page. */
final class NodeFigures {
    private final NodeMetrics metrics;

    NodeFigures(NodeMetrics metrics) {
        this.metrics = metrics;
    }

    void bind(Clock clock) {
        metrics.bind(Metric.TIME, () -> clock.wallMs() / 1_000);
    }

    void bind(NodeOptions options) {
        String node = options.nodeId().toString();
        metrics.bindAll(Metric.NODE, into -> into.value(1, node, Version.current()));
        metrics.bind(Metric.METRICS_DENIED, () -> 0);
    }

    void bind(Broker broker, DataPlaneMetrics figures) {
        metrics.bind(Metric.REPLICAS, figures::replicas);
        metrics.bind(Metric.LEADERS, figures::leaders);
        metrics.bind(Metric.REPLICAS_OFFLINE, figures::offline);
        bindWhileLive(broker, Metric.UNDER_REPLICATED, figures::underReplicated);
        bindWhileLive(broker, Metric.UNDER_MIN_ISR, figures::underMinIsr);
        metrics.bind(Metric.ISR_SHRINKS, figures::isrShrinks);
        metrics.bind(Metric.ISR_EXPANDS, figures::isrExpands);
        metrics.bind(Metric.TRUNCATIONS, figures::truncations);
        metrics.bind(Metric.PUSHED_BYTES, figures::pushedBytes);
        metrics.bind(Metric.REPLICATED_BYTES, figures::replicatedBytes);
        metrics.bind(Metric.PRODUCED_BYTES, figures::producedBytes);
        metrics.bind(Metric.PRODUCED_BATCHES, figures::producedBatches);
        metrics.bind(Metric.PRODUCED_RECORDS, figures::producedRecords);
        metrics.bind(Metric.FETCHED_BYTES, figures::fetchedBytes);
        metrics.bind(Metric.FETCHED_RECORDS, figures::fetchedRecords);
    }

    void bind(Racks racks, String ownRack) {
        metrics.bindAll(
                Metric.RACK_SENT_BYTES, into -> racks.forEachSent((rack, bytes) -> into.value(bytes, ownRack, rack)));
    }

    void bind(NodeSecurity security) {
        metrics.bindAll(Metric.CERTIFICATE_EXPIRY, into -> {
            into.value((double) security.measurements().nodeExpiry().getEpochSecond(), "node");
            into.value((double) security.measurements().caExpiry().getEpochSecond(), "ca");
        });
        metrics.bind(
                Metric.CERTIFICATE_RELOAD_FAILED, () -> security.measurements().reloadFailed() ? 1 : 0);
        metrics.bind(Metric.TLS_REFUSALS, () -> security.measurements().refusedConnections());
        metrics.bindAll(Metric.LOGINS, into -> {
            into.value((double) security.measurements().audit().logins(), "success");
            into.value((double) security.measurements().audit().failedLogins(), "failure");
        });
        metrics.bind(Metric.DENIALS, () -> security.measurements().audit().denials());
        metrics.bind(Metric.AUDIT_DROPPED, () -> security.measurements().audit().dropped());
    }

    void bind(GroupCoordinator groups) {
        metrics.bind(Metric.GROUP_REBALANCES, groups::rebalances);
        metrics.bind(Metric.GROUP_STATE, groups::stateBytes);
    }

    void bind(TransactionCoordinator transactions) {
        metrics.bind(Metric.TRANSACTIONS_ACTIVE, transactions::active);
        metrics.bind(Metric.TRANSACTIONS_COMMITTED, () -> transactions.completed(true));
        metrics.bind(Metric.TRANSACTIONS_ABORTED, () -> transactions.completed(false));
    }

    void bind(NodeStore store) {
        store.disks().forEach(disk -> new DiskMetrics(disk).bindTo(metrics));
        metrics.bind(Metric.TAIL_CACHE, store::tailCacheBytes);
        metrics.bind(Metric.DISKS_FAILED, store::failedDisks);
        metrics.bind(Metric.DISKS_FULL, store::fullDisks);
        metrics.bind(Metric.SCRUBBED_BYTES, () -> store.upkeep().scrubbedBytes());
        metrics.bind(Metric.COMPACTED_BYTES, () -> store.upkeep().compactedBytes());
        metrics.bind(Metric.COMPACTED_RECORDS, () -> store.upkeep().removedRecords());
    }

    void bind(Broker broker) {
        metrics.bind(Metric.SESSION_LIVE, () -> broker.session().live() ? 1 : 0);
        metrics.bind(Metric.FENCED, () -> broker.session().fenced() ? 1 : 0);
        Supplier<ClusterImage> image = broker.view()::image;
        metrics.bind(Metric.METADATA_VERSION, () -> image.get().version());
        metrics.bind(Metric.BROKERS, () -> image.get().brokers().size());
        bindWhileLive(
                broker,
                Metric.BROKERS_FENCED,
                () -> image.get().brokers().stream().filter(BrokerImage::fenced).count());
        metrics.bind(Metric.TOPIC_COUNT, () -> image.get().topics().size());
        bindWhileLive(
                broker,
                Metric.PARTITIONS_OFFLINE,
                () -> count(image.get(), (configs, partition) -> !partition.hasLeader()));
        bindWhileLive(broker, Metric.PARTITIONS_DATA_LOST, () -> count(image.get(), LostData::awaitsOperator));
        metrics.bind(
                Metric.PARTITIONS_BELOW_FACTOR,
                () -> ReplicaProblems.belowFactor(image.get()).values().stream()
                        .mapToLong(ReplicaProblems.Shortfall::partitions)
                        .sum());
        metrics.bind(Metric.REPLICAS_DAMAGED, broker.losses()::damagedReplicas);
        metrics.bindAll(Metric.LOSSY_ELECTIONS, into -> {
            for (Losses.Election cause : Losses.Election.values()) {
                into.value((double) broker.losses().elections(cause), LossWatch.label(cause));
            }
        });
    }

    /** Without a controller, no failure reaches the metadata, so its counts of failures are unknown. */
    private void bindWhileLive(Broker broker, Metric metric, LongSupplier count) {
        metrics.bindAll(metric, into -> {
            if (broker.session().live()) {
                into.value(count.getAsLong());
            }
        });
    }

    private static long count(ClusterImage image, BiPredicate<Map<String, String>, PartitionImage> counted) {
        long count = 0;
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                count += counted.test(topic.configs(), partition) ? 1 : 0;
            }
        }
        return count;
    }

    void bind(Gateway gateway) {
        metrics.bind(Metric.GATEWAY_OPEN, gateway::openWork);
        metrics.bind(Metric.GATEWAY_PUBLISHED, gateway::publishedBytes);
        metrics.bind(Metric.GATEWAY_FETCHED, gateway::fetchedBytes);
    }

    void bind(Voter voter) {
        metrics.bind(Metric.CONTROLLER_SESSIONS, () -> voter.endpoint().sessions());
        metrics.bind(Metric.CONTROLLER_FENCINGS, () -> voter.endpoint().fencings());
        controller(voter, Metric.CONTROLLER_ACTIVE, controller -> controller.active() ? 1 : 0);
        controller(voter, Metric.CONTROLLER_EPOCH, Controller::epoch);
        controller(voter, Metric.CONTROLLER_ACTIVATIONS, Controller::activations);
        controller(voter, Metric.CONTROLLER_PENDING, Controller::pendingRequests);
        latencies(voter, Metric.CONTROLLER_DECISIONS, Controller::decisions);
        latencies(voter, Metric.CONTROLLER_COMMITS, Controller::commits);
        new RaftMetrics(voter::log).bindTo(metrics);
    }

    private void controller(Voter voter, Metric metric, ToLongFunction<Controller> figure) {
        metrics.bind(metric, () -> voter.controller() == null ? 0 : figure.applyAsLong(voter.controller()));
    }

    private void latencies(Voter voter, Metric metric, Function<Controller, Latencies> figure) {
        metrics.bindAll(metric, into -> {
            if (voter.controller() != null) {
                into.latencies(figure.apply(voter.controller()));
            }
        });
    }
}
