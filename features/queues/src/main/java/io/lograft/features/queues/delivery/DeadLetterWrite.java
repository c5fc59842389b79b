package io.lograft.features.queues.delivery;

import com.google.protobuf.UnsafeByteOperations;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Timer;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.Acks;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.PartitionBatch;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Produces one batch to a partition's leader with {@code acks=all}, through its node port. Used once, on its loop. */
final class DeadLetterWrite implements LinkHandler<ProduceResponse> {
    private static final int TIMEOUT_MS = 5_000;

    private final Consumer<Error> then;
    private @Nullable Link<ProduceRequest> link;
    private Timer deadline = () -> {};

    private DeadLetterWrite(Consumer<Error> then) {
        this.then = then;
    }

    /** {@code then} gets an error without a code once the batch is committed. */
    static void start(QueueLeadership led, TopicImage topic, int index, ByteBuffer batch, Consumer<Error> then) {
        PartitionImage partition = topic.partition(index);
        BrokerImage leader = led.node().image().broker(partition.leader());
        if (leader == null) {
            then.accept(Messages.error(ErrorCode.NO_LEADER, ""));
            return;
        }
        DeadLetterWrite write = new DeadLetterWrite(then);
        Link<ProduceRequest> link = led.node().net().open(leader.nodeAddress(), Rpc.PRODUCE, write, led.loop());
        write.link = link;
        write.deadline = led.loop().schedule(TIMEOUT_MS, () -> write.finish(Messages.error(ErrorCode.TIMED_OUT, "")));
        link.send(ProduceRequest.newBuilder()
                .setAcks(Acks.ACKS_ALL)
                .setTimeoutMs(TIMEOUT_MS)
                .addBatches(PartitionBatch.newBuilder()
                        .setTopicId(Messages.bytes(topic.id()))
                        .setPartition(index)
                        .setLeaderEpoch(partition.leaderEpoch())
                        .setBatch(UnsafeByteOperations.unsafeWrap(batch)))
                .build());
    }

    @Override
    public void onMessage(ProduceResponse response) {
        if (response.getResultsCount() > 0) {
            finish(response.getResults(0).getError());
        }
    }

    @Override
    public void onClosed(Closed cause) {
        finish(Messages.error(ErrorCode.UNREACHABLE, cause.message()));
    }

    private void finish(Error error) {
        Link<ProduceRequest> open = link;
        if (open != null) {
            link = null;
            deadline.cancel();
            open.close();
            then.accept(error);
        }
    }
}
