package io.lograft.dataplane.log.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransactionIndexTest {
    private static final Path FILE = Path.of("file");

    private final TransactionIndex index = new TransactionIndex();
    private long endOffset;

    private void append(ByteBuffer bytes) {
        RecordBatch batch = RecordBatch.of(bytes);
        batch.stamp(endOffset++, 3);
        index.update(batch, 0);
    }

    private void write(long producerId) {
        BatchBuilder builder = new BatchBuilder(100, 200);
        builder.tryAppend(1, null, new byte[1], List.of());
        ByteBuffer bytes = builder.build(producerId, (short) 0, 0);
        RecordBatch.of(bytes).setTransactional();
        append(bytes);
    }

    private void end(long producerId, boolean commit) {
        append(TransactionMarker.of(producerId, (short) 0, commit, 1, 1));
    }

    private ByteBuffer snapshot() {
        ByteBuffer bytes = ByteBuffer.allocate(index.encodedBytes());
        index.write(bytes);
        assertFalse(bytes.hasRemaining());
        return bytes.flip();
    }

    @Test
    void anEnclosingTransactionHoldsTheLastStableOffsetUntilItsOwnMarkerIsReplicated() {
        write(1);
        write(2);
        end(2, true);
        end(1, true);

        assertEquals(0, index.lastStableOffset(2));
        assertEquals(0, index.lastStableOffset(3));
        assertEquals(4, index.lastStableOffset(4));
    }

    @Test
    void aSnapshotHoldsOpenUnreplicatedAndAbortedTransactionsOrIsRefused() throws IOException {
        write(1);
        end(1, false);
        AbortedPage page = index.seal(1).page();
        write(2);
        end(2, false);
        write(3);

        TransactionIndex restored = new TransactionIndex();
        restored.read(snapshot(), FILE);

        assertEquals(List.of(page), restored.pages(0, 5));
        assertEquals(List.of(new AbortedTransaction(2, 2, 3)), restored.recent());
        assertEquals(2, restored.lastStableOffset(3));
        assertEquals(4, restored.lastStableOffset(5));
        for (int length = 0; length < index.encodedBytes(); length++) {
            ByteBuffer truncated = snapshot().limit(length);
            assertThrows(CorruptFileException.class, () -> new TransactionIndex().read(truncated, FILE));
        }
    }

    @Test
    void aPageFromBeforeATruncationIsNotTakenForTheCurrentOne() throws IOException {
        List<AbortedTransaction> entries = List.of(new AbortedTransaction(1, 0, 1));
        AbortedPage old = new AbortedPage(0, 1, 1, 3, 1);
        assertEquals(entries, old.decode(old.encode(entries), FILE));

        assertThrows(
                CorruptFileException.class, () -> new AbortedPage(0, 1, 1, 4, 1).decode(old.encode(entries), FILE));
    }
}
