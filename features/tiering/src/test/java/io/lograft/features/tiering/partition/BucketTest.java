package io.lograft.features.tiering.partition;

import static io.lograft.base.sim.Refusals.assertMentions;
import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.sim.TestLoop;
import io.lograft.proto.tier.v1.Manifest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BucketTest {
    private final TestLoop test = new TestLoop();
    private final UploadedPartition partition = new UploadedPartition(test);

    private final String key = partition.upload(2, 100);

    private ByteBuffer fetchFirstBlock() {
        return test.await(() -> partition.objects.fetch(partition.manifest.getExtents(0)));
    }

    private boolean failsPermanently() {
        LograftException failure = assertThrows(LograftException.class, this::fetchFirstBlock);
        assertEquals(ErrorCode.NOT_READY, failure.code());
        assertMentions(key, failure);
        assertEquals(0, partition.storage.usedBytes());
        return UnusableObject.caused(failure);
    }

    @Test
    void anOutageIsCountedAndNotCached() {
        partition.store.down = true;
        assertFalse(failsPermanently());
        assertEquals(1, partition.storage.requests().failures());
        partition.store.down = false;
        assertEquals(ByteBuffer.allocate(100), fetchFirstBlock());
    }

    @Test
    void aDamagedTruncatedOrMissingObjectIsUnusable() {
        partition.store.damage(key);
        assertTrue(failsPermanently());
        partition.put(partition.manifest.getExtents(0).getObject(), 99);
        assertTrue(failsPermanently());
        partition.store.objects.clear();
        assertTrue(failsPermanently());
    }

    @Test
    void anOutageIsNotTakenForADamagedObject() {
        assertEquals(Optional.empty(), test.await(() -> partition.bucket.readIfUsable(key, Manifest.parser())));
        partition.store.down = true;
        assertRefused(
                ErrorCode.NOT_READY,
                "the store is down",
                () -> test.await(() -> partition.bucket.readIfUsable(key, Manifest.parser())));
    }

    @Test
    void aBlockedStoreOrAFormerLeaderSendsNothing() {
        assertRefused(
                ErrorCode.NOT_READY,
                "leadership has ended",
                () -> test.await(() -> partition.bucket.until(() -> true).delete(key)));
        partition.storage.setBlocker("another cluster has it");
        assertRefused(ErrorCode.NOT_READY, "another cluster", () -> test.await(() -> partition.bucket.delete(key)));
        assertEquals(Set.of(key), partition.store.objects.keySet());
    }

    @Test
    void aFailedCopyReturnsItsMemory() {
        assertRefused(
                ErrorCode.NOT_READY,
                "is missing",
                () -> test.await(() -> partition.bucket.copy(partition.bucket, "absent")));
        assertEquals(0, partition.storage.usedBytes());
    }

    @Test
    void objectsWithoutAManifestAreNotClaimed() {
        assertRefused(
                ErrorCode.NOT_READY,
                "bring that back",
                () -> test.await(() -> partition.objects.claim(Optional.empty(), 4)));
    }

    @Test
    void aClaimFencesEarlierLeaders() {
        var before = test.await(() -> partition.objects.replace(partition.manifest, null));
        var claimed = test.await(() -> partition.objects.claim(Optional.of(before), 4));
        assertRefused(
                ErrorCode.NOT_READY,
                "just been changed",
                () -> test.await(() -> partition.objects.replace(partition.manifest, before.version())));
        assertRefused(
                ErrorCode.NOT_READY,
                "epoch 4 has claimed",
                () -> test.await(() -> partition.objects.claim(Optional.of(claimed), 3)));
    }

    @Test
    void aNewerOrTruncatedEnvelopeIsUnusable() {
        ByteBuffer newer = Envelope.wrap(Manifest.getDefaultInstance()).putInt(8, 2);
        newer.putInt(12, Envelope.crc(List.of(newer.slice(0, 12))));
        assertMentions(
                "format version 2", assertThrows(UnusableObject.class, () -> Envelope.open(newer, Manifest.parser())));
        IntStream.range(0, 16)
                .forEach(length -> assertThrows(
                        UnusableObject.class, () -> Envelope.open(newer.slice(0, length), Manifest.parser())));
    }
}
