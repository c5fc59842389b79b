package io.lograft.dataplane.log.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class EvictedRecordsTest {
    /** Stored at feature level 9, so it never changes. */
    private static final String GOLDEN = "01" + "000000000000003f"
            + "0000000000000009" + "0001" + "0000000000001388" + "ffffffffffffffff" + "ffffffff" + "02"
            + "00000004" + "00000001" + "0000000000000032"
            + "00000006" + "00000000" + "0000000000000034"
            + "00".repeat(52) + "64edf2cf";

    @Test
    void writesTheGoldenRecord() {
        ProducerEntry entry = new ProducerEntry(9, (short) 1);
        entry.lastSeenMs = 5_000;
        entry.add(4, 1, 50);
        entry.add(6, 0, 52);
        assertEquals(
                GOLDEN,
                HexFormat.of()
                        .formatHex(EvictedRecords.encode(List.of(entry), 63).array()));
    }

    @Test
    void readsTheGoldenRecord() throws IOException {
        ProducerEntry entry =
                EvictedRecords.decode(ByteBuffer.wrap(HexFormat.of().parseHex(GOLDEN)), 0, Path.of("golden"));
        assertEquals(
                List.of(9L, 5_000L, 50L, 52L),
                List.of(entry.producerId, entry.lastSeenMs, entry.offset(0), entry.offset(1)));
        assertEquals(7, entry.nextSequence());
    }
}
