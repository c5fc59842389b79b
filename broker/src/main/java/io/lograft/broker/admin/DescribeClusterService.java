package io.lograft.broker.admin;

import io.lograft.base.CallReply;
import io.lograft.base.EventLoop;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ClusterMessages;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.Resource;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.internal.v1.BarrierResponse;
import io.lograft.proto.v1.DescribeClusterRequest;
import io.lograft.proto.v1.DescribeClusterResponse;
import java.util.List;
import java.util.function.Supplier;

/** Describes the cluster as of everything committed, if a controller can be asked. Thread-safe. */
public final class DescribeClusterService implements Handler<DescribeClusterRequest, DescribeClusterResponse> {
    private final Barrier barrier;
    private final MetadataView view;
    private final Supplier<List<Integer>> voters;

    /** @param voters node ids of the quorum's voters, as far as this node knows */
    public DescribeClusterService(Barrier barrier, MetadataView view, Supplier<List<Integer>> voters) {
        this.barrier = barrier;
        this.view = view;
        this.voters = voters;
    }

    @Override
    public void handle(DescribeClusterRequest request, Request context, CallReply<DescribeClusterResponse> reply) {
        EventLoop loop = context.loop();
        barrier.describe(
                loop,
                told -> reply.reply(describe(
                        view.image(),
                        context.allows(new Resource.Cluster()) ? told : BarrierResponse.getDefaultInstance(),
                        context.caller().listener())));
    }

    private DescribeClusterResponse describe(ClusterImage image, BarrierResponse told, Listener listener) {
        DescribeClusterResponse.Builder response = DescribeClusterResponse.newBuilder()
                .setClusterId(image.clusterId())
                .setController(ClusterMessages.controller(image))
                .addAllBrokers(ClusterMessages.brokers(image, listener))
                .setMetadataVersion(image.version())
                .addAllVoters(voters.get())
                .addAllSessions(told.getSessionsList())
                .setNextProducerId(image.nextProducerId());
        return told.hasQuorum() ? response.setQuorum(told.getQuorum()).build() : response.build();
    }
}
