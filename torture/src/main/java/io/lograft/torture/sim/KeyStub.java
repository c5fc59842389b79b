package io.lograft.torture.sim;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.sim.SimRng;
import io.lograft.client.core.Failures;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.ReadKeyRequest;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A service on the generated stub. It reads a key, appends under a condition, and repeats its requests on any node, also needlessly. */
@NullMarked
final class KeyStub {
    private static final int TIMEOUT_MS = 1_500;

    private final SimulatedCluster cluster;
    private final SimulatedClient client;
    private final KeyHistory history;
    private final SimRng rng;
    private final int id;
    private int messages;
    private boolean stopped;
    private boolean idle;

    KeyStub(SimulatedCluster cluster, int id, KeyHistory history) {
        this.cluster = cluster;
        this.client = new SimulatedClient(cluster, "stub" + id);
        this.history = history;
        this.rng = cluster.scheduler().rng("stub " + id);
        this.id = id;
    }

    void start() {
        client.loop().execute(this::next);
    }

    void stop() {
        stopped = true;
    }

    boolean isIdle() {
        return idle;
    }

    private void next() {
        idle = stopped;
        if (!stopped) {
            client.loop().schedule(rng.between(0, 40), this::read);
        }
    }

    /** Half of the keys are shared with the other producers, and some of the rest are new. */
    private ByteString key() {
        return rng.chance(500)
                ? ByteString.copyFrom(TransactionHistory.key(rng))
                : ByteString.copyFromUtf8("own " + rng.nextInt(rng.chance(700) ? 2 : 200));
    }

    private void read() {
        ReadKeyRequest query = ReadKeyRequest.newBuilder()
                .setTopic(Workload.TOPIC)
                .setPartition(rng.nextInt(Region.PARTITIONS))
                .setKey(key())
                .setLatestOnly(rng.chance(700))
                .setFromOffset(rng.chance(100) ? rng.nextInt(300) : 0)
                .setLimit(rng.chance(300) ? 3 : 0)
                .setTimeoutMs(TIMEOUT_MS)
                .build();
        long committedEnd = history.end(query.getPartition());
        call(Rpc.READ_KEY, query, this::next, response -> {
            history.onRead(query, committedEnd, response);
            long last = response.getRecordsCount() == 0
                    ? -1
                    : response.getRecords(response.getRecordsCount() - 1).getOffset();
            publish(request(query, last));
        });
    }

    private PublishRequest request(ReadKeyRequest query, long lastOffset) {
        PublishRequest.Builder request =
                PublishRequest.newBuilder().setTopic(Workload.TOPIC).setTimeoutMs(TIMEOUT_MS);
        boolean withIds = rng.chance(850);
        for (int count = 1 + rng.nextInt(3); count > 0; count--) {
            String name = "stub " + id + " message " + messages++;
            request.addRecordsBuilder()
                    .setPartition(query.getPartition())
                    .setKey(request.getRecordsCount() == 1 ? query.getKey() : key())
                    .setValue(ByteString.copyFromUtf8(name))
                    .setMessageId(withIds ? name : "");
        }
        if (rng.chance(150)) {
            request.getRecordsBuilder(0).setExpectedEndOffset(history.end(query.getPartition()));
        } else if (!withIds || rng.chance(700)) {
            request.getRecordsBuilder(0).setExpectedKeyOffset(lastOffset);
        }
        return request.build();
    }

    private void publish(PublishRequest request) {
        KeyHistory.Message message = history.onSent(request);
        boolean repeatable = !request.getRecords(0).getMessageId().isEmpty();
        Runnable again =
                () -> client.loop().schedule(rng.between(0, 200), repeatable ? () -> publish(request) : this::next);
        Runnable unknown = () -> {
            message.onUnknown();
            again.run();
        };
        call(Rpc.PUBLISH, request, unknown, response -> {
            ErrorCode code = Failures.code(response.getStatuses(0).getError());
            if (code == ErrorCode.UNKNOWN_OUTCOME) {
                unknown.run();
                return;
            }
            message.onResponse(response);
            if (code == ErrorCode.NONE ? rng.chance(300) : code.retriable() && code != ErrorCode.TRANSACTION_PENDING) {
                again.run();
            } else {
                next();
            }
        });
    }

    private <Q, P> void call(CallType<Q, P> type, Q request, Runnable failed, Consumer<P> then) {
        Address node = cluster.clientAddresses().get(rng.nextInt(Simulation.NODES));
        client.net().call(node, type, request, TIMEOUT_MS + 500, client.loop(), new CallHandler<>() {
            @Override
            public void onReply(P reply) {
                then.accept(reply);
            }

            @Override
            public void onFailure(Closed cause) {
                if (!cause.code().retriable()) {
                    throw cluster.violated("ValidIsAccepted", type.name() + " ended with " + cause);
                }
                failed.run();
            }
        });
    }
}
