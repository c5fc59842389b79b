package io.lograft.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.lograft.base.CallAcceptor;
import io.lograft.base.CallReply;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.NetServer;
import io.lograft.base.Peer;
import io.lograft.base.TopicId;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.NewPartition;
import io.lograft.proto.metadata.v1.PartitionChange;
import io.lograft.proto.metadata.v1.PartitionChangesRecord;
import io.lograft.proto.metadata.v1.PartitionsRecord;
import io.lograft.proto.metadata.v1.TopicRecord;
import io.lograft.proto.v1.Address;
import io.lograft.proto.v1.CommitOffsetsRequest;
import io.lograft.proto.v1.CommitOffsetsResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.FindCoordinatorResponse;
import io.lograft.proto.v1.LeaderHint;
import io.lograft.proto.v1.ListGroupsRequest;
import io.lograft.proto.v1.ListGroupsResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForwardingTest {
    private int commits;
    private boolean cancelled;

    private final GatewayBench bench = new GatewayBench(new GatewayBench.Groups() {
        @Override
        public void serve(NetServer nodePort, FakeNode first) {
            nodePort.serve(
                    Rpc.FIND_COORDINATOR,
                    (request, peer, loop, reply) -> reply.reply(FindCoordinatorResponse.newBuilder()
                            .setCoordinator(LeaderHint.newBuilder()
                                    .setAddress(Address.newBuilder()
                                            .setHost("node-2")
                                            .setPort(9093)))
                            .build()));
            nodePort.serve(Rpc.COMMIT_OFFSETS, (request, peer, loop, reply) -> {
                // The first attempt meets a frozen node.
                if (++commits > 1) {
                    reply.reply(CommitOffsetsResponse.getDefaultInstance());
                }
            });
        }
    });
    private final FakeNode node = bench.node(1);

    @Test
    void aListFailsRatherThanOmitTheGroupsOfAPartitionWithoutALeader() {
        ByteString id = ByteString.copyFrom(new TopicId(1, 2).toBytes());
        ClusterImage image = ClusterImage.EMPTY.apply(
                List.of(
                        MetadataRecord.newBuilder()
                                .setTopic(
                                        TopicRecord.newBuilder().setTopicId(id).setName(GroupCoordinator.TOPIC))
                                .build(),
                        MetadataRecord.newBuilder()
                                .setPartitions(PartitionsRecord.newBuilder()
                                        .setTopicId(id)
                                        .addPartitions(NewPartition.newBuilder()
                                                .addReplicas(1)
                                                .addIsr(1)
                                                .setLeader(1)))
                                .build(),
                        MetadataRecord.newBuilder()
                                .setPartitionChanges(PartitionChangesRecord.newBuilder()
                                        .setTopicId(id)
                                        .addChanges(PartitionChange.newBuilder()
                                                .setLeader(PartitionImage.NO_LEADER)
                                                .setLeaderEpoch(1)
                                                .setPartitionEpoch(1)))
                                .build()),
                1,
                1);

        assertEquals(
                List.of(ErrorCode.NO_LEADER),
                call(
                        image,
                        Rpc.LIST_GROUPS,
                        ListGroupsRequest.getDefaultInstance(),
                        ListGroupsResponse.getDefaultInstance()));
    }

    @Test
    void aCommitIsRepeatedSoonButNotOnceItsCallerHasGivenUp() {
        CommitOffsetsResponse elsewhere = CommitOffsetsResponse.newBuilder()
                .setError(Error.newBuilder().setCodeValue(ErrorCode.NOT_COORDINATOR.number()))
                .build();

        CommitOffsetsRequest commit =
                CommitOffsetsRequest.newBuilder().setGroup("billing").build();
        assertEquals(List.of(ErrorCode.NONE), call(ClusterImage.EMPTY, Rpc.COMMIT_OFFSETS, commit, elsewhere));

        cancelled = true;
        assertEquals(List.of(ErrorCode.TIMED_OUT), call(ClusterImage.EMPTY, Rpc.COMMIT_OFFSETS, commit, elsewhere));
        assertEquals(2, commits);
    }

    /** The outcomes within 3 s. */
    private <Q, P> List<ErrorCode> call(ClusterImage image, CallType<Q, P> type, Q request, P local) {
        List<ErrorCode> outcomes = new ArrayList<>();
        CallAcceptor<Q, P> acceptor =
                new Forwarding(node.gateway, () -> image).route(type, (asked, peer, loop, reply) -> reply.reply(local));
        node.loop.execute(() -> acceptor.accept(request, new Peer("client", "alice"), node.loop, new CallReply<>() {
            @Override
            public void reply(P response) {
                outcomes.add(ErrorCode.NONE);
            }

            @Override
            public void fail(ErrorCode code, String message) {
                outcomes.add(code);
            }

            @Override
            public boolean isCancelled() {
                return cancelled;
            }
        }));
        bench.scheduler.runFor(3_000);
        return outcomes;
    }
}
