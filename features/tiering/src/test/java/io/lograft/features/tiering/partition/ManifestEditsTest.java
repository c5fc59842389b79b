package io.lograft.features.tiering.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.sim.TestLoop;
import io.lograft.proto.tier.v1.Manifest;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ManifestEditsTest {
    private final TestLoop test = new TestLoop();
    private final UploadedPartition partition = new UploadedPartition(test);

    @Test
    void aBlockIsDroppedOnlyWithItsLastOffsetAndTheStartNeverFalls() {
        partition.upload(3, 100);
        Manifest later = Manifests.from(partition.manifest.build(), 19, 0).build();
        assertEquals(2, later.getExtentsCount());
        assertEquals(19, Manifests.from(later, 5, 0).getStartOffset());
        assertEquals(1, Manifests.from(later, 20, 0).getExtentsCount());
        assertEquals(45, Manifests.from(later, 45, 0).getEndOffset());
    }

    @Test
    void aManifestHasTheLastThousandEpochs() {
        IntStream.range(0, 2_004).forEach(offset -> Manifests.noteEpoch(partition.manifest, offset / 2, offset));
        Manifest manifest = partition.manifest.build();
        assertEquals(1_000, manifest.getEpochsCount());
        assertEquals(12, Manifests.endOfEpoch(manifest, 5));
        assertEquals(Long.MAX_VALUE, Manifests.endOfEpoch(manifest, 1_001));
    }
}
