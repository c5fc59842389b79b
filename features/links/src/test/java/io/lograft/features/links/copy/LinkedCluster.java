package io.lograft.features.links.copy;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.StreamType;
import io.lograft.base.TopicId;
import io.lograft.base.sim.TestLoop;
import io.lograft.broker.background.Background;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.ControllerChanges;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.image.TestImages;
import io.lograft.metadata.op.LinkChanges;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.internal.v1.CommonLog;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.internal.v1.CopiedGroup;
import io.lograft.proto.internal.v1.CopiedOffsetsRequest;
import io.lograft.proto.internal.v1.CopiedOffsetsResponse;
import io.lograft.proto.internal.v1.LinkChange;
import io.lograft.proto.internal.v1.LinkProgressRequest;
import io.lograft.proto.internal.v1.LinkProgressResponse;
import io.lograft.proto.internal.v1.MirrorOffsetsRequest;
import io.lograft.proto.internal.v1.MirrorOffsetsResponse;
import io.lograft.proto.internal.v1.Promotions;
import io.lograft.proto.metadata.v1.TopicMirror;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.CreateLinkRequest;
import io.lograft.proto.v1.MirrorPartition;
import io.lograft.proto.v1.TopicPartitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A cluster with one link. The controller's decisions are real; a test sets what leaders and coordinators report. */
final class LinkedCluster implements Net {
    static final String LINK = "old";
    static final String SOURCE_ID = "source-cluster";

    final TestLoop test = new TestLoop();
    final FakeSource source = new FakeSource();
    final TestCluster metadata;
    final LocalCluster local;

    /** What the leader of each topic's only partition reports. */
    final Map<String, MirrorPartition> reports = new TreeMap<>();

    final List<CopiedGroup> copiedGroups = new ArrayList<>();
    final List<MirrorOffsetsRequest> offsetWrites = new ArrayList<>();

    private final MetadataView view = new MetadataView(test.loop);

    LinkedCluster() {
        this(FeatureLevel.NEWEST);
    }

    LinkedCluster(FeatureLevel level) {
        metadata = new TestCluster(level).withBrokers(3);
        TopicId groups = new TopicId(5, 5);
        metadata.apply(List.of(TestImages.topic(groups, GroupCoordinator.TOPIC), TestImages.partitions(groups, 1, 1)));
        ControllerAccess controller = (request, timeoutMs, loop, handler) -> loop.execute(() -> {
            try {
                change(request.getLinkChange().toBuilder());
                handler.onReply(ControlResponse.getDefaultInstance());
            } catch (LograftException refused) {
                handler.onFailure(refused.code(), refused.getMessage());
            }
        });
        InternalTopicCreation topics =
                new InternalTopicCreation(new ControllerChanges(controller, new Barrier(controller, view)), List::of);
        local = new LocalCluster(
                new LinkResources(1, null, (bootstrap, properties) -> source, null),
                new Background(test.loop, view, topics, this, null),
                new MemoryPool(1 << 20),
                1 << 20);
        change(LinkChange.newBuilder()
                .setSourceClusterId(SOURCE_ID)
                .setCreate(CreateLinkRequest.newBuilder()
                        .setLink(ClusterLink.newBuilder()
                                .setName(LINK)
                                .setBootstrapServers(FakeSource.BROKER.toString()))));
    }

    ClusterImage image() {
        return metadata.image();
    }

    void change(LinkChange.Builder change) {
        TopicId newId = new TopicId(6, image().version());
        metadata.apply(LinkChanges.decide(
                        image(), new LinkChanges.Request(change.setName(LINK).build(), newId, Set.of(), 1_000))
                .records());
        publish();
    }

    private void publish() {
        view.publish(ImageDelta.between(view.image(), image()));
    }

    /** Creates a topic at the source, and its copy here. */
    TopicId mirror(String name, long endOffset) {
        change(LinkChange.newBuilder()
                .setFollow(TopicSync.copyOf(image(), source.create(name, 1), new Source.Settings(Map.of(), Set.of()))));
        report(name, endOffset);
        return image().topic(name).id();
    }

    TopicId createLocal(String name, Map<String, String> settings) {
        TopicId id = metadata.createTopic(name, 1, 1, settings);
        publish();
        return id;
    }

    void report(String name, long endOffset) {
        reports.put(
                name,
                MirrorPartition.newBuilder()
                        .setEndOffset(endOffset)
                        .setCopying(true)
                        .build());
    }

    void promote(TopicId id, long endOffset) {
        change(LinkChange.newBuilder()
                .setPromote(Promotions.newBuilder()
                        .addTopics(CommonLog.newBuilder()
                                .setTopicId(TestImages.bytes(id))
                                .addEnds(endOffset))));
    }

    /** Gives the group a copied offset in the topic. */
    void addCopiedOffset(String group, TopicId topic) {
        copiedGroups.add(CopiedGroup.newBuilder()
                .setGroup(group)
                .addPartitions(TopicPartitions.newBuilder()
                        .setTopicId(TestImages.bytes(topic))
                        .addPartitions(0))
                .build());
    }

    TopicMirror mirrorOf(String name) {
        return image().links().of(image().topic(name).id());
    }

    LinkFetcher link() {
        return new LinkFetcher(
                local, new FetchBudget(local.memory()), image().links().require(LINK));
    }

    @Override
    @SuppressWarnings("unchecked") // The request decides the type of the response.
    public <Q, P> void call(
            Address peer, CallType<Q, P> type, Q request, long timeoutMs, EventLoop loop, CallHandler<P> handler) {
        loop.execute(() -> handler.onReply((P) respond(request)));
    }

    private Object respond(Object request) {
        if (request instanceof MirrorOffsetsRequest write) {
            offsetWrites.add(write);
            return MirrorOffsetsResponse.getDefaultInstance();
        }
        if (request instanceof CopiedOffsetsRequest page) {
            // Each page has one group.
            List<CopiedGroup> rest = copiedGroups.stream()
                    .filter(group -> group.getGroup().compareTo(page.getAfter()) > 0)
                    .toList();
            return CopiedOffsetsResponse.newBuilder()
                    .addAllGroups(rest.stream().limit(1).toList())
                    .setMore(rest.size() > 1)
                    .build();
        }
        assertInstanceOf(LinkProgressRequest.class, request);
        LinkProgressResponse.Builder progress = LinkProgressResponse.newBuilder();
        reports.forEach((name, state) -> progress.addPartitionsBuilder()
                .setTopicId(TestImages.bytes(image().topic(name).id()))
                .setLeaderEpoch(metadata.partition(name, 0).leaderEpoch())
                .setLogEndOffset(state.getEndOffset())
                .setState(state));
        return progress.build();
    }

    @Override
    public <Q, P> Link<Q> open(Address peer, StreamType<Q, P> type, LinkHandler<P> handler, EventLoop loop) {
        throw new AssertionError("links open no streams to brokers");
    }
}
