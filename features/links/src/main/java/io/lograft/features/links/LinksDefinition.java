package io.lograft.features.links;

import io.lograft.base.EventLoop;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.features.api.Feature;
import io.lograft.features.api.FeatureDefinition;
import io.lograft.features.api.FeatureHost;
import io.lograft.features.api.NodeEnvironment;
import io.lograft.features.api.monitoring.MetricGroup;
import io.lograft.features.links.copy.LinkMetrics;
import io.lograft.features.links.copy.Links;
import io.lograft.features.links.copy.Source;
import io.lograft.features.links.kafka.KafkaSource;
import io.lograft.features.links.kafka.NetworkWire;
import io.lograft.features.links.kafka.ResponseMemory;
import io.lograft.features.links.kafka.SourceProperties;
import io.lograft.features.links.schemas.RegistryCopy;
import java.util.List;
import java.util.concurrent.Executor;

/** Cluster links, which read their sources through Kafka's protocol. */
public final class LinksDefinition implements FeatureDefinition {
    /** A response has at most one fetch's bytes and one further batch, or the metadata of a large cluster. */
    private static final int RESPONSE_BYTES_BESIDE_BATCH = 64 << 20;

    @Override
    public List<MetricGroup> metrics() {
        return List.of(LinkMetrics.GROUP);
    }

    @Override
    public Feature create(NodeEnvironment node) {
        Executor blocking = node.threadPerTask("link");
        return new Links(host -> sources(host, blocking), host -> new RegistryCopy(host, blocking));
    }

    /** Keytabs are kept in private files below {@code java.io.tmpdir} while their connection is in use. */
    private static Source.Factory sources(FeatureHost host, Executor blocking) {
        NodeMemory memory = host.core().memory();
        ResponseMemory responses =
                new ResponseMemory(memory.produce(), memory.batchBytesMax() + RESPONSE_BYTES_BESIDE_BATCH);
        EventLoop loop = host.core().background().loop();
        return (bootstrap, properties) -> new KafkaSource(
                new NetworkWire(new SourceProperties(properties, new Keytab()), blocking, loop, responses), bootstrap);
    }
}
