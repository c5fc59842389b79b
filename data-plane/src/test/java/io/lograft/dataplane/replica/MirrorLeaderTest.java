package io.lograft.dataplane.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.Mirroring;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.proto.batch.BatchBuilder;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class MirrorLeaderTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new TopicId(1, 1), 0);

    @ParameterizedTest
    @CsvSource({"-1, NONE", "0, INVALID_REQUEST", "999, INVALID_REQUEST", "1000, NONE"})
    void aProducerIdThatTwoClustersMayHaveAllocatedIsRefused(long producerId, ErrorCode expected) {
        PartitionState state = new PartitionState(
                ID,
                "t",
                1,
                0,
                0,
                0,
                List.of(1),
                List.of(1),
                List.of(),
                false,
                false,
                1,
                null,
                new Mirroring(Mirroring.Mode.NONE, 0, 0, 1_000),
                false);
        BatchBuilder batch = new BatchBuilder(128, 128);
        batch.tryAppend(1, null, new byte[1], List.of());
        AtomicReference<ErrorCode> refusal = new AtomicReference<>(ErrorCode.NONE);

        boolean refused = new MirrorLeader(null, null, null, null, state)
                .refuses(batch.build(producerId, (short) 0, 0), (code, why) -> refusal.set(code));

        assertEquals(expected, refusal.get());
        assertEquals(expected != ErrorCode.NONE, refused);
    }
}
