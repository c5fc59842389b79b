package io.lograft.dataplane.log.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node with two disks, one of which is too full to take evicted state. */
class ProducerBudgetTest {
    private static final int ENTRIES = 80;

    private final ProducerBudget budget =
            new ProducerBudget((long) ENTRIES * ProducerBudget.ENTRY_BYTES, ProducerBudget.DEFAULT_EXPIRATION_MS);

    private ProducerTable table(String disk, int producers) {
        ProducerTable table = new ProducerTable();
        budget.track(Path.of(disk), new TopicIdPartition(new TopicId(1, 1), 0), table, eviction -> {
            if (disk.equals("full")) {
                throw new IOException("No space left on device");
            }
            return eviction.run();
        });
        for (int id = 0; id < producers; id++) {
            BatchBuilder batch = new BatchBuilder(100, 200);
            batch.tryAppend(1, null, new byte[1], List.of());
            table.update(RecordBatch.of(batch.build(id, (short) 0, 0)), id);
        }
        return table;
    }

    @Test
    void theHealthyDiskMakesRoomForNewProducers() {
        ProducerTable full = table("full", ENTRIES - 20);
        ProducerTable healthy = table("healthy", 30);

        budget.enforceNow();

        assertEquals(ENTRIES - 20, full.size());
        assertTrue(healthy.size() > 0);
        assertTrue(budget.hasSpace(healthy, false));
    }

    @Test
    void theHealthyDiskKeepsItsProducersIfEvictingThemAllWouldMakeNoRoom() {
        table("full", ENTRIES);
        ProducerTable healthy = table("healthy", 15);

        budget.enforceNow();

        assertEquals(15, healthy.size());
        assertFalse(budget.hasSpace(healthy, false));
    }

    @Test
    void followersOnTheHealthyDiskKeepReplicating() {
        table("full", ENTRIES);
        ProducerTable healthy = table("healthy", ENTRIES / 4);

        budget.enforceNow();

        assertTrue(budget.hasSpace(healthy, true));
    }
}
