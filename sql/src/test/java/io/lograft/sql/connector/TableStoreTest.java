package io.lograft.sql.connector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.types.RowKind;
import org.junit.jupiter.api.Test;

final class TableStoreTest {
    @Test
    void aLookupFindsTheVersionOfItsTimeAndNoLaterOne() throws IOException {
        try (TableStore store = store()) {
            store.putVersion(GenericRowData.of(0, 99), 1);
            store.putVersion(GenericRowData.of(1, 10), 100);
            store.putVersion(GenericRowData.ofKind(RowKind.DELETE, 1, null), 200);
            store.putVersion(GenericRowData.of(1, 30), 300);
            assertNull(valueAt(store, 99));
            assertTrue(store.startsAfter(List.of(1), 99));
            assertFalse(store.startsAfter(List.of(1), 200));
            assertEquals(10, valueAt(store, 199));
            assertNull(valueAt(store, 200));
            assertEquals(30, valueAt(store, 300));

            store.expire(GenericRowData.of(1, null), 250);
            assertNull(valueAt(store, 199));
            assertNull(valueAt(store, 250));
            assertEquals(99, store.version(List.of(0), 1).getInt(1));
        }
    }

    @Test
    void anUpdateThatIsWrittenAsADeletionAndANewRowKeepsTheOldRowInTheHistory() throws IOException {
        try (TableStore store = store()) {
            store.putVersion(GenericRowData.of(1, 10), 100);
            store.putVersion(GenericRowData.ofKind(RowKind.DELETE, 1, null), 9_000);
            assertNull(valueAt(store, 9_500));
            store.putVersion(GenericRowData.of(1, 20), 200);
            assertEquals(10, valueAt(store, 150));
            assertEquals(20, valueAt(store, 200));
            assertEquals(20, valueAt(store, 9_500));
        }
    }

    @Test
    void aClosedStoreFailsInsteadOfCrashingTheProcess() throws IOException {
        TableStore store = store();
        store.close();
        assertThrows(IOException.class, () -> valueAt(store, 0));
    }

    private static TableStore store() throws IOException {
        return new TableStore(RowType.of(new IntType(), new IntType()), new int[] {0});
    }

    private static Integer valueAt(TableStore store, long timeMs) throws IOException {
        RowData row = store.version(List.of(1), timeMs);
        return row == null ? null : row.getInt(1);
    }
}
