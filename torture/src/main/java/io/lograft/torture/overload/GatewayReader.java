package io.lograft.torture.overload;

import io.grpc.Channel;
import io.lograft.base.EventLoop;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.PartitionStart;
import io.lograft.proto.v1.Position;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeResponse;
import io.lograft.proto.v1.SubscribeStart;
import java.util.Map;

/** Subscribes to a whole topic through the gateway of one node. */
final class GatewayReader extends CatchUpReader<SubscribeRequest, SubscribeResponse> {
    private final String topic;

    GatewayReader(Channel node, EventLoop loop, Backlog backlog) {
        super(
                node,
                MessagingServiceGrpc.getSubscribeMethod(),
                loop,
                backlog.topic().partitions(),
                backlog.endOffset());
        this.topic = backlog.topic().name();
    }

    @Override
    SubscribeRequest subscribe(Map<Integer, Long> offsets) {
        SubscribeStart.Builder start = SubscribeStart.newBuilder().setTopic(topic);
        offsets.forEach((partition, offset) -> start.addPartitions(PartitionStart.newBuilder()
                .setPartition(partition)
                .setStart(Position.newBuilder().setOffset(offset))));
        return SubscribeRequest.newBuilder().setStart(start).build();
    }

    @Override
    void inspect(SubscribeResponse response) {
        if (response.hasEnded()) {
            fail(response.getEnded().getError().getMessage());
        }
        for (ReceivedRecord record : response.getRecords().getRecordsList()) {
            received(response.getRecords().getPartition(), record.getOffset(), record.getOffset() + 1);
        }
    }
}
