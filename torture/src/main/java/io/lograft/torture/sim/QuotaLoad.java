package io.lograft.torture.sim;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.metadata.image.QuotaKey;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.AlterQuotaResponse;
import io.lograft.proto.v1.QuotaEntity;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** A producer that would write several times what its quota allows. A quota applies to each broker, so its rate is checked for each stream. */
@NullMarked
final class QuotaLoad implements StreamWriter.Source {
    private static final String USER = "metered";
    private static final int BYTES_PER_SECOND = 4_000;
    private static final int VALUE_BYTES = 400;

    /** What a client may use at once after being idle, as time at its rate, and the rounding of a pause. */
    private static final long BURST_MS = 250 + 2;

    private final SimulatedCluster cluster;
    private final StreamWriter writer;
    private long openedMs;
    private long acknowledgedBytes;

    QuotaLoad(SimulatedCluster cluster, Invariants invariants, Operator operator) {
        this.cluster = cluster;
        TopicIdPartition id = operator.createTopic(USER, Map.of());
        operator.create(Operator.acl(USER, USER, AclOperation.ACL_OPERATION_WRITE, AclPermission.ACL_PERMISSION_ALLOW));
        operator.calls()
                .await(
                        Rpc.ALTER_QUOTA,
                        AlterQuotaRequest.newBuilder()
                                .setEntity(QuotaEntity.newBuilder().setUser(USER))
                                .putSet(QuotaKey.PRODUCER_BYTE_RATE.key(), BYTES_PER_SECOND)
                                .build(),
                        AlterQuotaResponse::getError);
        writer = new StreamWriter(cluster, operator.logIn(USER), invariants, id, 30, this);
    }

    void start() {
        writer.start();
    }

    void finish() {
        writer.finish();
    }

    @Override
    public List<byte[]> nextValues() {
        return List.of(new byte[VALUE_BYTES]);
    }

    @Override
    public void onOpened() {
        openedMs = cluster.scheduler().nowMs();
        acknowledgedBytes = 0;
    }

    @Override
    public void onResult(RecordBatch batch, ErrorCode code, String message) {
        if (code == ErrorCode.THROTTLED ? message.contains("quota") : code != ErrorCode.NONE && !code.retriable()) {
            throw cluster.violated("QuotaPausesOnly", "a batch was refused with " + code + ": " + message);
        }
        if (code != ErrorCode.NONE) {
            return;
        }
        // The pause follows the batch that exceeds the quota, so that batch does not count yet.
        long elapsedMs = cluster.scheduler().nowMs() - openedMs;
        if (acknowledgedBytes * 1_000 > BYTES_PER_SECOND * (elapsedMs + BURST_MS)) {
            throw cluster.violated(
                    "QuotaIsKept",
                    acknowledgedBytes + " bytes were written in " + elapsedMs + " ms, with a quota of "
                            + BYTES_PER_SECOND + " bytes a second");
        }
        acknowledgedBytes += batch.sizeInBytes();
    }
}
