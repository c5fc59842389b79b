package io.lograft.features.tiering.backup;

import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.StreamType;
import io.lograft.base.TopicId;
import io.lograft.base.sim.TestLoop;
import io.lograft.broker.background.Background;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.ControllerChanges;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.features.tiering.partition.UploadedPartition;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.image.TestImages;
import io.lograft.metadata.op.TierChanges;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.internal.v1.MirrorOffsetsRequest;
import io.lograft.proto.internal.v1.MirrorOffsetsResponse;
import io.lograft.proto.internal.v1.TierChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A broker with its own store, and the store of a lost cluster. The controller's decisions are real. */
final class BackedUpCluster implements Net {
    final TestLoop test = new TestLoop();
    final UploadedPartition own = new UploadedPartition(test);
    final UploadedPartition lost = new UploadedPartition(test);
    final TestCluster metadata = TestCluster.ofBrokers(1);
    final List<MirrorOffsetsRequest> offsetWrites = new ArrayList<>();
    final TierCluster tier;
    private final MetadataView view = new MetadataView(test.loop);

    BackedUpCluster() {
        TopicId groups = new TopicId(5, 5);
        metadata.apply(List.of(TestImages.topic(groups, GroupCoordinator.TOPIC), TestImages.partitions(groups, 1, 1)));
        ControllerAccess controller = (request, timeoutMs, loop, handler) -> loop.execute(() -> {
            if (request.hasTierChange()) {
                change(request.getTierChange().toBuilder());
            }
            publish();
            handler.onReply(ControlResponse.getDefaultInstance());
        });
        InternalTopicCreation topics =
                new InternalTopicCreation(new ControllerChanges(controller, new Barrier(controller, view)), List::of);
        tier = new TierCluster(
                1,
                new TierResources(own.storage, "s3://own", url -> lost.store, () -> {}),
                new Background(test.loop, view, topics, this, null));
        change(TierChange.newBuilder().setStoreId("own").setBindStore(1));
        publish();
    }

    /** The broker sees the change after the next barrier or {@link #publish}. */
    void change(TierChange.Builder change) {
        metadata.apply(TierChanges.records(metadata.image(), change.build(), Set.of()));
    }

    void publish() {
        view.publish(ImageDelta.between(view.image(), metadata.image()));
    }

    @Override
    @SuppressWarnings("unchecked") // The request decides the type of the response.
    public <Q, P> void call(
            Address peer, CallType<Q, P> type, Q request, long timeoutMs, EventLoop loop, CallHandler<P> handler) {
        offsetWrites.add((MirrorOffsetsRequest) request);
        loop.execute(() -> handler.onReply((P) MirrorOffsetsResponse.getDefaultInstance()));
    }

    @Override
    public <Q, P> Link<Q> open(Address peer, StreamType<Q, P> type, LinkHandler<P> handler, EventLoop loop) {
        throw new AssertionError("tiered storage opens no streams");
    }
}
