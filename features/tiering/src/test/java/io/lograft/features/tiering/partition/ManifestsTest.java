package io.lograft.features.tiering.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.tier.v1.Manifest;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ManifestsTest {
    private static final short EPOCH = 0;

    /** A restore writes the markers of these transactions, which the uploaded records lack. */
    @Test
    void aManifestListsTheTransactionsThatSpanItsEnd() {
        Manifest.Builder draft = Manifest.newBuilder();

        Manifests.noteTransaction(draft, transactional(7), false);
        Manifests.noteTransaction(draft, transactional(8), true);
        assertEquals(List.of("7 committed", "8 aborted"), transactions(draft));

        Manifests.noteTransaction(draft, RecordBatch.of(TransactionMarker.of(7, EPOCH, true, 0, 0)), false);
        assertEquals(List.of("8 aborted"), transactions(draft));
    }

    private static List<String> transactions(Manifest.Builder draft) {
        return draft.getTransactionsList().stream()
                .map(open -> open.getProducerId() + (open.getAborted() ? " aborted" : " committed"))
                .toList();
    }

    private static RecordBatch transactional(long producerId) {
        BatchBuilder builder = new BatchBuilder(128, 128);
        builder.tryAppend(0, null, new byte[] {1}, List.of());
        RecordBatch batch = RecordBatch.of(builder.build(producerId, EPOCH, 0));
        batch.setTransactional();
        return batch;
    }
}
