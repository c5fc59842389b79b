package io.lograft.broker.partition;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.Closed;
import io.lograft.base.EventLoop;
import io.lograft.base.Net;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.ListOffsetsPartition;
import io.lograft.proto.v1.ListOffsetsRequest;
import io.lograft.proto.v1.ListOffsetsResponse;
import io.lograft.proto.v1.ListOffsetsResult;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Asks the leaders where partitions begin or end, with as few calls as there are nodes. Whoever does not answer is left out. */
public final class EndOffsets {
    private static final long TIMEOUT_MS = 3_000;
    private static final int PARTITIONS_MAX = 10_000;

    private final Net net;
    private final EventLoop loop;

    public EndOffsets(Net net, EventLoop loop) {
        this.net = net;
        this.loop = loop;
    }

    /** @param then takes what was learnt, once, on the loop */
    public void ask(
            ClusterImage image,
            Collection<TopicIdPartition> partitions,
            UnaryOperator<ListOffsetsPartition.Builder> which,
            Consumer<Map<TopicIdPartition, Long>> then) {
        Map<Address, ArrayDeque<ListOffsetsRequest.Builder>> requests = new HashMap<>();
        for (TopicIdPartition id : partitions) {
            PartitionImage partition = image.partition(id);
            BrokerImage leader = partition == null ? null : image.broker(partition.leader());
            if (leader != null) {
                last(requests.computeIfAbsent(leader.nodeAddress(), fresh -> new ArrayDeque<>()))
                        .addPartitions(which.apply(ListOffsetsPartition.newBuilder())
                                .setTopicId(ByteString.copyFrom(id.topicId().toBytes()))
                                .setPartition(id.partition())
                                .setLeaderEpoch(partition.leaderEpoch()));
            }
        }
        if (requests.isEmpty()) {
            then.accept(Map.of());
        }
        Round round =
                new Round(requests.values().stream().mapToInt(ArrayDeque::size).sum(), then);
        requests.forEach((leader, ofLeader) -> ofLeader.forEach(
                request -> net.call(leader, Rpc.LIST_OFFSETS, request.build(), TIMEOUT_MS, loop, round)));
    }

    /** The request that takes one more partition. */
    private static ListOffsetsRequest.Builder last(ArrayDeque<ListOffsetsRequest.Builder> requests) {
        if (requests.isEmpty() || requests.getLast().getPartitionsCount() == PARTITIONS_MAX) {
            requests.add(ListOffsetsRequest.newBuilder());
        }
        return requests.getLast();
    }

    /** The answers to one question. */
    private static final class Round implements CallHandler<ListOffsetsResponse> {
        private final Map<TopicIdPartition, Long> ends = new HashMap<>();
        private final Consumer<Map<TopicIdPartition, Long>> then;
        private int missing;

        private Round(int missing, Consumer<Map<TopicIdPartition, Long>> then) {
            this.missing = missing;
            this.then = then;
        }

        @Override
        public void onReply(ListOffsetsResponse reply) {
            for (ListOffsetsResult result : reply.getResultsList()) {
                if (!result.hasError()) {
                    TopicId topic = TopicId.fromBytes(result.getTopicId().toByteArray());
                    ends.put(new TopicIdPartition(topic, result.getPartition()), result.getOffset());
                }
            }
            answered();
        }

        @Override
        public void onFailure(Closed cause) {
            answered();
        }

        private void answered() {
            if (--missing == 0) {
                then.accept(ends);
            }
        }
    }
}
