package io.lograft.torture.overload;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.lograft.base.EventLoop;
import io.lograft.client.PartitionDescription;
import io.lograft.client.TopicDescription;
import io.lograft.proto.Payloads;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.BatchLogServiceGrpc;
import io.lograft.proto.v1.FetchData;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.FetchResponse;
import io.lograft.proto.v1.Subscribe;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** Fetches batches from their leader, as the Java client does. */
final class FetchReader extends CatchUpReader<FetchRequest, FetchResponse> {
    private final TopicDescription topic;

    FetchReader(Channel leader, EventLoop loop, Backlog backlog, List<PartitionDescription> partitions) {
        super(leader, BatchLogServiceGrpc.getFetchMethod(), loop, partitions, backlog.endOffset());
        this.topic = backlog.topic();
    }

    @Override
    FetchRequest subscribe(Map<Integer, Long> offsets) {
        FetchRequest.Builder request = FetchRequest.newBuilder().setCreditBytes(1 << 30);
        offsets.forEach((partition, offset) -> request.addSubscribe(Subscribe.newBuilder()
                .setSubscriptionId(partition)
                .setTopicId(ByteString.copyFrom(topic.id().toBytes()))
                .setPartition(partition)
                .setLeaderEpoch(topic.partitions().get(partition).leaderEpoch())
                .setOffset(offset)
                .setLastEpoch(-1)));
        return request.build();
    }

    @Override
    void inspect(FetchResponse response) {
        RecordBatch batch = new RecordBatch();
        for (FetchData data : response.getDataList()) {
            if (data.hasError()) {
                fail(data.getError().getMessage());
            }
            ByteBuffer batches = Payloads.arrayOf(data.getBatches());
            for (int at = batches.position(); at < batches.limit(); at = batch.endPosition()) {
                if (!batch.wrap(batches, at).crcMatches()) {
                    fail("the batch at offset " + batch.baseOffset() + " is corrupt");
                }
                received(data.getSubscriptionId(), batch.baseOffset(), batch.nextOffset());
            }
        }
    }
}
