package io.lograft.features.tiering.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Stored at feature level 9, so it never changes. */
class BucketFormatTest {
    private static final String GOLDEN =
            "4c475246544f424a" + "00000001" + "0803100220094a0910093a016f48035802" + "a5f8f5a7";
    private static final Extent EXTENT = Extent.newBuilder()
            .setEndOffset(9)
            .setObject("o")
            .setLength(3)
            .setBatchBytes(2)
            .build();
    private static final Manifest MANIFEST = Manifest.newBuilder()
            .setLeaderEpoch(3)
            .setRevision(2)
            .setEndOffset(9)
            .addExtents(EXTENT)
            .build();

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }

    @Test
    void aManifestIsWrittenAndRead() throws IOException {
        assertEquals(bytes(GOLDEN), Envelope.wrap(MANIFEST));
        assertEquals(MANIFEST, Envelope.open(bytes(GOLDEN), Manifest.parser()));
    }

    @Test
    void everyChangedByteIsNoticed() {
        for (int at = 0; at < GOLDEN.length() / 2; at++) {
            ByteBuffer damaged = bytes(GOLDEN);
            damaged.put(at, (byte) (damaged.get(at) ^ 1));
            assertThrows(UnusableObject.class, () -> Envelope.open(damaged, Manifest.parser()));
        }
    }

    @Test
    void aBlockEndsWithTheBitmapOfAbortedBatches() {
        BitSet third = new BitSet();
        third.set(2);
        assertEquals(new Block(bytes("aabb"), third), Block.of(EXTENT, bytes("aabb04")));
    }

    @Test
    void anObjectIsNamedByItsOffsetsAndEpoch() {
        String name = "0000000000000000005-0000000000000000009-3-00000000000000ff";
        assertEquals(name, new ObjectName(5, 9, 3).text(255));
        assertEquals(Optional.of(new ObjectName(5, 9, 3)), ObjectName.parse(name));
    }
}
