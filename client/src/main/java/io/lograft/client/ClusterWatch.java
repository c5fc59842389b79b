package io.lograft.client;

import io.lograft.base.Address;
import io.lograft.base.Backoff;
import io.lograft.base.Closed;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.base.TopicId;
import io.lograft.client.core.MetadataWatch;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.Partition;
import io.lograft.proto.v1.Topic;
import io.lograft.proto.v1.WatchMetadataRequest;
import io.lograft.proto.v1.WatchMetadataResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * All metadata of the cluster, pushed as it changes by the node that the client is in touch with; when that one is gone or
 * silent, by the next. Owned by the client's loop.
 */
public final class ClusterWatch implements AutoCloseable {
    private static final long LOOK_MS = 500;
    private static final Backoff BACKOFF = new Backoff(20, 1_000);
    /** With the pauses between them these take a few seconds. */
    private static final int FAILURES_TOLD = 8;

    /** Told of each new state, on the client's thread. */
    public interface Listener {
        void onState(ClusterState state);

        /** For some seconds no node could be used, which is tried on; told once until there is a new state. */
        default void onUnreachable(String why) {}
    }

    private final Net net;
    private final EventLoop loop;
    private final MetadataWatch nodes;
    private final Rng rng;
    private final Listener listener;

    private Stream stream;
    private int failures;
    private long toldVersion = -1;
    private boolean closed;

    ClusterWatch(Net net, EventLoop loop, MetadataWatch nodes, Rng rng, Listener listener) {
        this.net = net;
        this.loop = loop;
        this.nodes = nodes;
        this.rng = rng;
        this.listener = listener;
    }

    void start() {
        loop.run(() -> {
            nodes.beginWatching();
            open();
            look();
        });
    }

    /** Ends it; nothing is told any more once the client's thread has seen this. From any thread. */
    @Override
    public void close() {
        loop.run(() -> {
            if (!closed) {
                closed = true;
                nodes.endWatching();
                stream.link.close();
            }
        });
    }

    private void open() {
        if (closed) {
            return;
        }
        Address watched = nodes.watchedNode();
        stream = new Stream(watched == null ? nodes.nextNode() : watched);
        stream.link = net.open(stream.node, Rpc.WATCH_METADATA, stream, loop);
        stream.link.send(WatchMetadataRequest.newBuilder().setAllTopics(true).build());
    }

    /** The client's own watch leaves a node that is silent: this one goes with it. */
    private void look() {
        if (closed) {
            return;
        }
        Address watched = nodes.watchedNode();
        if (watched != null && !watched.equals(stream.node) && !stream.ended) {
            stream.ended = true;
            stream.link.close();
            open();
        }
        loop.schedule(LOOK_MS, this::look);
    }

    /** What one node tells. */
    private final class Stream implements LinkHandler<WatchMetadataResponse> {
        private final Address node;
        private final Map<TopicId, TopicDescription> topics = new HashMap<>();
        private List<BrokerDescription> brokers = List.of();
        private Link<WatchMetadataRequest> link;
        private boolean ended;

        private Stream(Address node) {
            this.node = node;
        }

        @Override
        public void onMessage(WatchMetadataResponse message) {
            if (ended || closed) {
                return;
            }
            failures = 0;
            if (message.getBrokersChanged()) {
                brokers = message.getBrokersList().stream()
                        .map(Descriptions::broker)
                        .toList();
            }
            message.getDeletedTopicsList().forEach(id -> topics.remove(TopicId.fromBytes(id.toByteArray())));
            message.getTopicsList().forEach(this::merge);
            if (message.getMetadataVersion() >= toldVersion) {
                toldVersion = message.getMetadataVersion();
                listener.onState(state(message));
            }
        }

        private void merge(Topic message) {
            TopicDescription told = Descriptions.topic(message);
            TopicDescription known = topics.get(told.id());
            if (known == null) {
                topics.put(told.id(), told);
                return;
            }
            List<PartitionDescription> partitions = new ArrayList<>(known.partitions());
            for (Partition partition : message.getPartitionsList()) {
                PartitionDescription changed = Descriptions.partition(partition);
                if (changed.partition() < partitions.size()) {
                    partitions.set(changed.partition(), changed);
                } else {
                    partitions.add(changed);
                }
            }
            topics.put(told.id(), new TopicDescription(told.name(), told.id(), partitions, told.configs()));
        }

        private ClusterState state(WatchMetadataResponse message) {
            return new ClusterState(
                    message.getClusterId(),
                    message.hasController() ? message.getController().getId() : -1,
                    message.getController().getEpoch(),
                    brokers,
                    topics.values().stream()
                            .sorted(Comparator.comparing(TopicDescription::name))
                            .toList(),
                    message.getMetadataVersion());
        }

        @Override
        public void onClosed(Closed cause) {
            if (ended || closed) {
                return;
            }
            ended = true;
            nodes.onUnusable(node, cause);
            if (++failures == FAILURES_TOLD) {
                listener.onUnreachable(nodes.lastFailures());
            }
            loop.schedule(BACKOFF.delayMs(failures, rng), ClusterWatch.this::open);
        }
    }
}
