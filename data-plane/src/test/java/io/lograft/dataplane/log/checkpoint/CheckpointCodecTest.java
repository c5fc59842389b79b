package io.lograft.dataplane.log.checkpoint;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckpointCodecTest {
    @Test
    void aRemoteStartKeepsItsBytes() {
        byte[] golden = HexFormat.of()
                .parseHex("0b" + "0000000000000001" + "0000000000000002" + "00000003" + "0000000000000004");
        List<CheckpointRecord> records =
                List.of(new CheckpointRecord.RemoteStart(new TopicIdPartition(new TopicId(1, 2), 3), 4));
        assertArrayEquals(golden, CheckpointCodec.encode(records));
        assertEquals(records, CheckpointCodec.decode(ByteBuffer.wrap(golden)));
    }
}
