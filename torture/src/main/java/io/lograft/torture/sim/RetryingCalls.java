package io.lograft.torture.sim;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.TopicIdPartition;
import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.Failures;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.v1.Acks;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.PartitionBatch;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Repeats raw requests until they get a final result. */
@NullMarked
final class RetryingCalls {
    private static final int TIMEOUT_MS = 5_000;
    private static final long RETRY_MS = 100;

    private final SimulatedCluster cluster;
    private final SimulatedClient client;
    private final AdminCalls calls;
    private int retries;

    RetryingCalls(SimulatedCluster cluster, SimulatedClient client) {
        this.cluster = cluster;
        this.client = client;
        this.calls = client.calls();
    }

    /** Grows whenever an abandoned attempt may still arrive. */
    int retries() {
        return retries;
    }

    <Q, P extends Message> void call(CallType<Q, P> type, Q request, Consumer<TransactionResponse> then) {
        call(
                type,
                request,
                response -> TransactionResponses.of(response).getError(),
                response -> then.accept(TransactionResponses.of(response)));
    }

    <Q, P> void call(CallType<Q, P> type, Q request, Function<P, Error> error, Consumer<P> then) {
        client.whenDone(
                calls.call(type, request, error, true, TIMEOUT_MS),
                answer -> {
                    retries += answer.doubted() ? 1 : 0;
                    then.accept(answer.reply());
                },
                () -> retry(() -> call(type, request, error, then)));
    }

    /** Runs the simulation until the call has its response. */
    <Q, P> P await(CallType<Q, P> type, Q request, Function<P, Error> error) {
        List<P> response = new ArrayList<>();
        client.loop().execute(() -> call(type, request, error, response::add));
        cluster.scheduler().runUntil(type.name() + " is answered", () -> !response.isEmpty(), Simulation.WAIT_MS);
        return response.get(0);
    }

    void produce(String transactionalId, TopicIdPartition id, ByteString batch, Consumer<ErrorCode> then) {
        PartitionImage partition = cluster.newestImage().partition(id);
        Runnable again = () -> produce(transactionalId, id, batch, then);
        if (partition == null) {
            then.accept(ErrorCode.UNKNOWN_TOPIC);
            return;
        }
        if (!partition.hasLeader()) {
            retry(again);
            return;
        }
        List<Link<ProduceRequest>> link = new ArrayList<>(1);
        Consumer<ErrorCode> finish = code -> {
            if (link.isEmpty()) {
                return;
            }
            link.remove(0).close();
            if (code.retriable()) {
                retry(again);
            } else {
                then.accept(code);
            }
        };
        link.add(client.net()
                .open(
                        cluster.clientAddresses().get(partition.leader() - 1),
                        Rpc.PRODUCE,
                        new LinkHandler<>() {
                            @Override
                            public void onMessage(ProduceResponse response) {
                                finish.accept(
                                        Failures.code(response.getResults(0).getError()));
                            }

                            @Override
                            public void onClosed(Closed cause) {
                                finish.accept(ErrorCode.UNREACHABLE);
                            }
                        },
                        client.loop()));
        // A power cut does not close the stream.
        client.loop().schedule(TIMEOUT_MS, () -> finish.accept(ErrorCode.TIMED_OUT));
        link.get(0)
                .send(ProduceRequest.newBuilder()
                        .setTransactionalId(transactionalId)
                        .setAcks(Acks.ACKS_ALL)
                        .setTimeoutMs(TIMEOUT_MS)
                        .addBatches(PartitionBatch.newBuilder()
                                .setTopicId(ByteString.copyFrom(id.topicId().toBytes()))
                                .setPartition(id.partition())
                                .setLeaderEpoch(partition.leaderEpoch())
                                .setBatch(batch))
                        .build());
    }

    private void retry(Runnable attempt) {
        retries++;
        client.loop().schedule(RETRY_MS, attempt);
    }
}
