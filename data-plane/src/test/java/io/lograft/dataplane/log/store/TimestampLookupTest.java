package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.batch.RecordCompressor;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TimestampLookupTest {
    @ParameterizedTest
    @EnumSource(value = Compression.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void findsTheExactRecordInACompressedBatch(Compression compression) {
        BatchBuilder builder = new BatchBuilder(256, 1 << 20);
        for (int i = 0; i < 100; i++) {
            builder.tryAppend(1_000L * i, null, new byte[2_000], List.of());
        }
        try (RecordCompressor compressor = RecordCompressor.of(compression)) {
            builder.compress(compressor);
        }
        LogFixture fixture = LogFixture.started(1);
        LogFixture.OpenLog log = fixture.writable();
        log.appended(0, builder.build(-1, (short) -1, -1));

        List<String> answers = new ArrayList<>();
        log.on(() -> log.log.offsetForTimestamp(89_001, 100, new ReplicaLog.TimestampCallback() {
            @Override
            public void onOffset(long offset, long timestampMs, int epoch) {
                answers.add(offset + " at " + timestampMs);
            }

            @Override
            public void onError(ErrorCode code, String message) {
                answers.add(message);
            }
        }));
        fixture.scheduler.runFor(1_000);
        assertEquals(List.of("90 at 90000"), answers);
    }
}
