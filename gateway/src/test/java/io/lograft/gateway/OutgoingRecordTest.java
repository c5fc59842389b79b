package io.lograft.gateway;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.lograft.proto.v1.PublishRecord;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OutgoingRecordTest {
    private final byte[] array = new byte[1_000];

    @Test
    void aParsedValueIsNotCopied() {
        assertSame(array, valueOf(UnsafeByteOperations.unsafeWrap(array)));
    }

    @Test
    void aValueThatIsNotOneWholeArrayKeepsItsBytes() {
        new Random(1).nextBytes(array);
        ByteString whole = UnsafeByteOperations.unsafeWrap(array);
        for (ByteString value : List.of(whole.substring(1), whole.substring(0, 999), whole.concat(whole))) {
            assertArrayEquals(value.toByteArray(), valueOf(value));
        }
    }

    private static byte[] valueOf(ByteString value) {
        return OutgoingRecord.of(PublishRecord.newBuilder().setValue(value).build(), 0)
                .value();
    }
}
