package io.lograft.server.link;

import io.lograft.base.EventLoop;
import io.lograft.base.NetServer;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.link.LinkFigures;
import io.lograft.broker.link.LinkResources;
import io.lograft.broker.link.Links;
import io.lograft.broker.link.Source;
import io.lograft.dataplane.api.MirrorLogs;
import io.lograft.kafka.source.KafkaSource;
import io.lograft.kafka.source.NetworkWire;
import io.lograft.kafka.source.ResponseMemory;
import io.lograft.kafka.source.SourceProperties;
import io.lograft.server.metrics.Metric;
import io.lograft.server.metrics.NodeMetrics;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** Starts a broker's cluster links. */
public final class NodeLinks {
    /** A response has at most one fetch's bytes and one further batch, or the metadata of a large cluster. */
    private static final int RESPONSE_BYTES_BESIDE_BATCH = 64 << 20;

    private NodeLinks() {}

    /** Keytabs are kept in private files below {@code java.io.tmpdir} while their connection is in use. */
    public static void start(
            BrokerApi broker, MirrorLogs logs, int brokerId, EventLoop loop, NetServer nodePort, NodeMetrics metrics) {
        ThreadFactory threads = new DefaultThreadFactory("link", true);
        Executor blocking = task -> threads.newThread(task).start();
        ResponseMemory responses = new ResponseMemory(
                broker.memory().produce(), broker.memory().batchBytesMax() + RESPONSE_BYTES_BESIDE_BATCH);
        Source.Factory sources = (bootstrap, properties) -> {
            Keytab keytab = new Keytab();
            return new KafkaSource(
                    new NetworkWire(new SourceProperties(properties, keytab), blocking, loop, responses), bootstrap);
        };
        broker.links()
                .start(
                        new LinkResources(brokerId, loop, logs, sources, new RegistryCopy(broker, loop, blocking)),
                        nodePort);
        bind(metrics, broker.links(), Metric.LINK_PAUSED, link -> link.paused() ? 1 : 0);
        bind(metrics, broker.links(), Metric.LINK_STOPPED, LinkFigures::stoppedPartitions);
        bind(
                metrics,
                broker.links(),
                Metric.LINK_PROBLEMS,
                link -> link.problems().size());
        bind(metrics, broker.links(), Metric.LINK_MISSED, LinkFigures::missedOffsets);
        bind(metrics, broker.links(), Metric.LINK_BYTES, LinkFigures::copiedBytes);
        bindLag(
                metrics,
                broker.links(),
                Metric.LINK_LAG_RECORDS,
                LinkFigures.Lag::records,
                lag -> lag.records() > 0 || !lag.unknown());
        bindLag(metrics, broker.links(), Metric.LINK_LAG_SECONDS, lag -> lag.ms() / 1e3, lag -> true);
    }

    private static void bind(NodeMetrics metrics, Links links, Metric metric, ToDoubleFunction<LinkFigures> value) {
        metrics.bindAll(
                metric, into -> links.figures().forEach(link -> into.value(value.applyAsDouble(link), link.link())));
    }

    private static void bindLag(
            NodeMetrics metrics,
            Links links,
            Metric metric,
            ToDoubleFunction<LinkFigures.Lag> value,
            Predicate<LinkFigures.Lag> shown) {
        metrics.bindAll(
                metric,
                into -> links.figures()
                        .forEach(link -> link.topics().forEach((topic, lag) -> {
                            if (shown.test(lag)) {
                                into.value(value.applyAsDouble(lag), link.link(), topic);
                            }
                        })));
    }
}
