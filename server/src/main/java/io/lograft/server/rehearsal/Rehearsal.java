package io.lograft.server.rehearsal;

import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.real.LoopThread;
import io.lograft.broker.request.Listener;
import io.lograft.dataplane.NodeDataPlane;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupMemberListener;
import io.lograft.dataplane.api.group.GroupMembership;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberAssignment;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.op.BeginShutdown;
import io.lograft.metadata.op.CreateInternalTopic;
import io.lograft.metadata.op.CreateTopic;
import io.lograft.metadata.op.FenceBroker;
import io.lograft.metadata.op.InternalTopics;
import io.lograft.metadata.op.UnfenceBroker;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.v1.CreateTopicRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.logging.log4j.ThreadContext;

/**
 * Plays through, in memory, what happens when a node fails, comes back, and another one leaves. A JVM loads and links code when
 * it first runs: a new leader spent 0.1 to 0.2 s on that, with producers waiting, and so did each node of a rolling restart.
 * Takes about 0.3 s of processor time, once, beside the node's work. Whatever goes wrong here stays here.
 */
public final class Rehearsal {
    private static final Logger LOG = LogManager.getLogger(Rehearsal.class);
    private static final long LIMIT_MS = 30_000;
    private static final long PRODUCER_ID = 1;
    private static final int RETRY_MS = 10;
    private static final List<Integer> BROKERS = List.of(1, 2, 3);
    private static final String NAME = "rehearsal";
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new TopicId(0, 1), 0);
    private static final TopicId GROUPS = new TopicId(0, 2);

    private final LoopThread loop;
    private final HeapCluster cluster;
    private final Queue<Runnable> scenes = new ArrayDeque<>();
    private final CompletableFuture<Boolean> played = new CompletableFuture<>();
    private GroupMembership membership;
    private boolean committed;
    private int failed;
    private int sequence;
    private Runnable awaited;

    /** Begins, and ends by itself: with true, or false if it did not come to its end. */
    public static CompletableFuture<Boolean> begin(Clock clock) {
        return new Rehearsal(clock).played;
    }

    private Rehearsal(Clock clock) {
        loop = new LoopThread("rehearsal", clock, (what, why) -> {
            LOG.debug("The warm-up failed", why);
            end(false);
        });
        cluster = new HeapCluster(loop, () -> loop.execute(this::checkAwaited));
        loop.execute(this::play);
        loop.schedule(LIMIT_MS, () -> end(false));
    }

    private void play() {
        // For the logging: what these brokers say would be taken for the node's own.
        ThreadContext.put(NAME, "true");
        try {
            cluster.start(BROKERS);
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
        cluster.decide(
                CreateInternalTopic::decide,
                new CreateInternalTopic.Request(InternalTopics.CONSUMER_OFFSETS, BROKERS, GROUPS));
        CreateTopicRequest topic = CreateTopicRequest.newBuilder()
                .setName(NAME)
                .setPartitions(1)
                .setReplicationFactor(BROKERS.size())
                .build();
        cluster.decide(CreateTopic::decide, new CreateTopic.Request(topic, PARTITION.topicId()));
        scenes.add(this::append);
        scenes.add(this::joinGroup);
        scenes.add(this::fail);
        scenes.add(this::comeBack);
        scenes.add(this::append);
        scenes.add(this::leave);
        scenes.add(this::append);
        scenes.add(this::read);
        scenes.add(this::loadKafkaApis);
        scenes.add(() -> end(hasTruncated()));
        next();
    }

    private void next() {
        loop.execute(() -> scenes.remove().run());
    }

    private PartitionImage partition() {
        return cluster.image().partition(PARTITION);
    }

    private NodeDataPlane leader() {
        return cluster.broker(partition().leader());
    }

    private void append() {
        append(leader(), partition().leaderEpoch());
    }

    private void append(NodeDataPlane leader, int leaderEpoch) {
        BatchBuilder batch = new BatchBuilder(128, 128);
        batch.tryAppend(loop.clock().wallMs(), null, new byte[] {1}, List.of());
        ByteBuffer built = batch.build(PRODUCER_ID, (short) 0, sequence);
        leader.produce(PARTITION, leaderEpoch, Acks.ALL, LIMIT_MS, built, new ProduceReply() {
            @Override
            public void onAppended(long baseOffset) {
                sequence++;
                next();
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint leader) {
                loop.schedule(RETRY_MS, Rehearsal.this::append);
            }
        });
    }

    /** A member of a group, whose coordinator moves with the other leaders later on. */
    private void joinGroup() {
        int index = GroupCoordinator.partitionOf(
                NAME, cluster.image().topic(GROUPS).partitions().size());
        int coordinator =
                cluster.image().partition(new TopicIdPartition(GROUPS, index)).leader();
        MemberStart start = new MemberStart(
                NAME, NAME, false, "", NAME, NAME, "", new GroupSubscription(List.of(NAME), ""), "", 10_000, 10_000);
        membership = cluster.broker(coordinator).groups().join(start, new GroupMemberListener() {
            @Override
            public void onJoined(int sessionTimeoutMs, String assignor) {}

            @Override
            public void onAssignment(MemberAssignment assignment) {
                if (!assignment.partitions().isEmpty()) {
                    loop.execute(Rehearsal.this::commit);
                }
            }

            @Override
            public void onEnded(ErrorCode error, String message, LeaderHint other) {
                if (!committed) {
                    end(false);
                }
            }
        });
    }

    private void commit() {
        GroupOffset offset = new GroupOffset(
                PARTITION, 1, partition().leaderEpoch(), "", loop.clock().wallMs());
        membership.commit(List.of(offset), new GroupReply<>() {
            @Override
            public void onReply(List<RefusedOffset> refused) {
                committed = true;
                next();
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint other) {
                end(false);
            }
        });
    }

    /** The leader has a batch that nobody else gets. So the producer retries it, and the former leader truncates its log. */
    private void fail() {
        failed = partition().leader();
        NodeDataPlane former = leader();
        int formerEpoch = partition().leaderEpoch();
        cluster.decide(FenceBroker::decide, cluster.registered(failed));
        append(former, formerEpoch);
    }

    private void comeBack() {
        cluster.decide(UnfenceBroker::decide, cluster.registered(failed));
        awaited = this::next;
        checkAwaited();
    }

    private void checkAwaited() {
        if (awaited != null && partition().isr().size() == BROKERS.size()) {
            Runnable then = awaited;
            awaited = null;
            then.run();
        }
    }

    private void leave() {
        cluster.decide(BeginShutdown::decide, cluster.registered(partition().leader()));
        next();
    }

    private void read() {
        FetchSubscription reading = leader().subscribe(PARTITION, partition().leaderEpoch(), 0, -1);
        reading.read(1 << 10, new FetchSubscription.Reader() {
            @Override
            public void onBatches(List<ByteBuffer> batches, long nextOffset, long highWatermark, long logStartOffset) {
                reading.close();
                next();
            }

            @Override
            public void onEnd(FetchSubscription.End end) {
                next();
            }
        });
    }

    /** The first Kafka request would otherwise pause a data loop for this. */
    private void loadKafkaApis() {
        var unused = cluster.parts(BROKERS.get(0))
                .kafka()
                .apply(Listener.DEFAULT)
                .routes()
                .apis();
        next();
    }

    private boolean hasTruncated() {
        return cluster.broker(failed).metrics().truncations() > 0;
    }

    private void end(boolean whole) {
        ThreadContext.remove(NAME);
        if (played.complete(whole) && !whole) {
            LOG.info(
                    "The leader change warm-up did not finish; the first real leader change will take a little longer.");
        }
        loop.close();
    }
}
