package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.UnsyncedFate;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.store.LogFixture.OpenLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FirstSegmentsTest {
    private final LogFixture fixture = LogFixture.started(1);

    private List<OpenLog> open(int count) {
        return IntStream.range(0, count)
                .mapToObj(partition ->
                        fixture.open(new TopicIdPartition(LogFixture.ID.topicId(), partition), LogFixture.CONFIG))
                .toList();
    }

    @Test
    void aBatchSharesTheSyncsOfTheDirectoryAndTheCheckpoint() {
        List<OpenLog> logs = open(100);
        List<Path> synced = new ArrayList<>();
        fixture.disk.faults().failForces(path -> !synced.add(path));
        logs.get(0).on(() -> logs.forEach(log -> log.log.prepare()));
        logs.forEach(OpenLog::writable);

        assertTrue(Collections.frequency(synced, LogFixture.DIRECTORY) <= 2, synced::toString);
        assertTrue(synced.size() <= 2 * logs.size() + 4, synced::toString);
        fixture.disk.unsyncedFate(UnsyncedFate.DROPPED);
        fixture.powerCutAndStart();
        assertEquals(logs.size(), fixture.store.found().size());
        fixture.store.found().forEach(id -> assertEquals(LogStore.Health.GOOD, fixture.store.health(id)));
    }

    @Test
    void aFollowerDoesNotWaitForAllLeaders() {
        List<OpenLog> logs = open(4 * FirstSegments.BATCH_MAX);
        OpenLog follower = logs.get(0);
        follower.on(() -> {
            logs.stream().skip(1).forEach(log -> log.log.prepare());
            follower.log.prepareAsFollower();
        });
        follower.writable();
        assertFalse(logs.get(logs.size() - 1).log.isWritable());
    }
}
