package io.lograft.compat.embedded;

import static io.lograft.compat.embedded.TransactionFixture.LIMIT;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.lograft.client.TransactionDescription;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.junit.LograftCluster;
import io.lograft.proto.v1.AddToTransactionRequest;
import io.lograft.proto.v1.EndTransactionRequest;
import io.lograft.proto.v1.ErrorCode;
import io.lograft.proto.v1.InitTransactionsRequest;
import io.lograft.proto.v1.InitTransactionsResponse;
import io.lograft.proto.v1.TransactionServiceGrpc;
import io.lograft.proto.v1.TransactionalProducer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What bounds a coordinator's state. */
@Tag("integration")
class TransactionLimitsTest {
    private LograftCluster cluster;
    private ManagedChannel channel;
    private TransactionServiceGrpc.TransactionServiceBlockingStub stub;

    @AfterEach
    void stop() {
        channel.shutdownNow();
        cluster.close();
    }

    @Test
    void aFullCoordinatorRefusesNewIdsAndServesExistingOnes() {
        start("transaction.state.bytes.max", "1MiB");
        TransactionalProducer existing = initialized("existing");
        List<String> accepted = new ArrayList<>(List.of("existing"));
        InitTransactionsResponse response;
        do {
            response = init("id-%05d".formatted(accepted.size()));
            if (response.hasProducer()) {
                accepted.add(response.getProducer().getTransactionalId());
            }
        } while (!response.hasError() && accepted.size() < 10_000);

        assertEquals(ErrorCode.ERROR_CODE_THROTTLED, response.getError().getCode());
        assertTrue(accepted.size() > 1_000, "the list must take several pages");
        assertEquals(accepted, ids());
        begin(existing);
        assertEquals(ErrorCode.ERROR_CODE_UNSPECIFIED, commit(existing));
    }

    @Test
    void anIdExpiresUnlessItsTransactionIsOpen() {
        start("transactional.id.expiration.ms", "2000");
        initialized("creates the topic");
        TransactionalProducer busy = initialized("busy");
        begin(busy);
        TransactionalProducer idle = initialized("idle");

        await().atMost(LIMIT).untilAsserted(() -> assertEquals(List.of("busy"), ids()));
        assertEquals(ErrorCode.ERROR_CODE_UNKNOWN_TRANSACTIONAL_ID, commit(idle));
        assertEquals(ErrorCode.ERROR_CODE_UNSPECIFIED, commit(busy));
    }

    private void start(String option, String value) {
        cluster = LograftCluster.start(1, Map.of(option, value));
        channel = ManagedChannelBuilder.forTarget(cluster.bootstrapServers())
                .intercept(MetadataUtils.newAttachHeadersInterceptor(GrpcStatus.inBand(new Metadata())))
                .usePlaintext()
                .build();
        stub = TransactionServiceGrpc.newBlockingStub(channel);
    }

    private InitTransactionsResponse init(String id) {
        return stub.initTransactions(InitTransactionsRequest.newBuilder()
                .setTransactionalId(id)
                .setTimeoutMs(600_000)
                .build());
    }

    private TransactionalProducer initialized(String id) {
        return await().atMost(LIMIT)
                .until(() -> init(id), InitTransactionsResponse::hasProducer)
                .getProducer();
    }

    private void begin(TransactionalProducer producer) {
        assertFalse(stub.addToTransaction(AddToTransactionRequest.newBuilder()
                        .setProducer(producer)
                        .addGroups("g")
                        .build())
                .hasError());
    }

    private ErrorCode commit(TransactionalProducer producer) {
        return stub.endTransaction(EndTransactionRequest.newBuilder()
                        .setProducer(producer)
                        .setCommit(true)
                        .build())
                .getError()
                .getCode();
    }

    private List<String> ids() {
        return cluster.admin().listTransactions().join().stream()
                .map(TransactionDescription::transactionalId)
                .toList();
    }
}
