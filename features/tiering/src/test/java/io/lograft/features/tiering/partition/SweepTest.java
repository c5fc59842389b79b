package io.lograft.features.tiering.partition;

import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LoopFutures;
import io.lograft.base.sim.TestLoop;
import io.lograft.proto.tier.v1.Manifest;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SweepTest {
    private final TestLoop test = new TestLoop();
    private final UploadedPartition partition = new UploadedPartition(test);

    private final Sweep sweep = new Sweep(partition.objects);
    private final String first = partition.upload(2, 100);
    private final String second = partition.upload(2, 100);

    private Set<String> sweepFrom(long startOffset) {
        Manifest manifest =
                Manifests.from(partition.manifest.build(), startOffset, 0).build();
        test.await(() -> LoopFutures.repeat(test.loop, () -> sweep.step(manifest)));
        return partition.store.objects.keySet();
    }

    @Test
    void anObjectIsDeletedOnceAllItsOffsetsHaveExpired() {
        assertEquals(Set.of(first, second), sweepFrom(19));
        test.scheduler.runFor(60_000);
        assertEquals(Set.of(second), sweepFrom(20));
    }

    @Test
    void orphansAreDeletedTenMinutesAfterAClaimButNoObjectsOfOthers() {
        String orphan = partition.put(new ObjectName(20, 40, 3).text(0), 1);
        String ofLaterLeader = partition.put(new ObjectName(40, 50, 4).text(0), 1);
        String foreign = partition.put("notes.txt", 1);
        sweep.onClaim();
        test.scheduler.runFor(599_000);
        assertTrue(sweepFrom(0).contains(orphan));
        test.scheduler.runFor(2_000);
        assertEquals(Set.of(first, second, ofLaterLeader, foreign), sweepFrom(0));
    }

    @Test
    void aFailedDeletionIsRepeated() {
        partition.store.down = true;
        assertRefused(ErrorCode.NOT_READY, "the store is down", () -> sweepFrom(20));
        partition.store.down = false;
        assertEquals(Set.of(second), sweepFrom(20));
    }
}
