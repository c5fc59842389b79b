package io.lograft.features.links.copy;

import static io.lograft.base.sim.Refusals.assertMentions;
import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.sim.Refusals;
import io.lograft.base.sim.TestLoop;
import io.lograft.dataplane.api.MirrorLogs;
import io.lograft.dataplane.api.Mirroring;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.metadata.v1.PartitionMirror;
import io.lograft.proto.v1.ActiveProducer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The copy ends at offset 10, with a batch of two records that producer 7 wrote in the source's epoch 3. */
final class VerificationTest {
    private final TestLoop test = new TestLoop();
    private final FakeSource source = new FakeSource();
    private final Verification verification =
            new Verification(source, source.create("orders", 1).led().get(0));

    @BeforeEach
    void theSourceHasTheSameLog() {
        source.epochEnd = new Source.EpochEnd(3, 10);
        source.fetched = FakeSource.fetched(10, FakeSource.batch(8, 2, 7, 500));
    }

    private Verification.Result check() {
        ByteBuffer last = FakeSource.bytes(FakeSource.batch(8, 2, 7 | Mirroring.PRODUCER_BIT, 500));
        return test.await(() -> verification.check(
                new MirrorLogs.Position(0, 10, 10, true, List.of(), last),
                PartitionMirror.newBuilder().setSourceEpoch(3).build()));
    }

    @Test
    void theSameLogPasses() {
        assertEquals(new Verification.Result(0, false), check());
    }

    @ParameterizedTest
    @CsvSource({"3,9", "2,20"})
    void aSourceThatTruncatedTheEpochStopsThePartition(int epoch, long end) {
        source.epochEnd = new Source.EpochEnd(epoch, end);
        assertMentions("truncated its log", assertThrows(Stop.class, this::check));
    }

    @ParameterizedTest
    @CsvSource({"9,1,7,500", "8,3,7,500", "8,2,6,500", "8,2,7,501"})
    void anotherLastBatchStopsThePartition(long offset, int records, long producer, long timestampMs) {
        source.fetched = FakeSource.fetched(20, FakeSource.batch(offset, records, producer, timestampMs));
        assertMentions("other records than the copy at offset 9", assertThrows(Stop.class, this::check));
    }

    @Test
    void aShorterLogStopsThePartition() {
        source.fetched = new Source.Fetched(ErrorCode.OFFSET_OUT_OF_RANGE, "", 0, 5, ByteBuffer.allocate(0));
        assertMentions("ends before", assertThrows(Stop.class, this::check));
    }

    @Test
    void aNewLeaderThatIsNotReadyIsOnlyRetried() {
        source.fetched = FakeSource.fetched(8);
        assertRefused(ErrorCode.NOT_READY, "has not reached offset 9", this::check);
        source.epochEnd = new Source.EpochEnd(-1, -1);
        assertRefused(ErrorCode.NOT_READY, "epoch 3", this::check);
    }

    @Test
    void aLastBatchThatTheSourceHasCompactedIsNoDifference() {
        source.fetched = FakeSource.fetched(20, FakeSource.batch(10, 1, 6, 900));
        assertTrue(check().compacted());
        source.fetched = FakeSource.fetched(20, RecordBatch.of(EmptyBatch.of(5, 12, 0)));
        assertTrue(check().compacted());
    }

    @Test
    void nothingIsComparedOnceTheSourceHasDeletedAllThatTheCopyHas() {
        source.bounds.put(Source.Bound.START, 10L);
        source.epochEnd = new Source.EpochEnd(0, 0);
        assertEquals(new Verification.Result(10, false), check());
    }

    @Test
    void aScanThatMakesNoProgressEnds() {
        ActiveProducer open = ActiveProducer.newBuilder()
                .setProducerId(6 | Mirroring.PRODUCER_BIT)
                .setTransactionStartOffset(6)
                .build();
        source.fetched = FakeSource.fetched(10, FakeSource.batch(2, 2, 7, 500));
        CopyTail tail = new CopyTail(new MirrorLogs.Position(0, 10, 10, true, List.of(open), null), 1);

        Refusals.assertRefused(
                ErrorCode.CORRUPT_BATCH, "end at 4", () -> test.await(() -> verification.doomed(tail, 0)));
    }

    @Test
    void anOpenTransactionWithoutARecordAtTheSourceIsDoomed() {
        List<ActiveProducer> open = LongStream.of(6, 7)
                .mapToObj(id -> ActiveProducer.newBuilder()
                        .setProducerId(id | Mirroring.PRODUCER_BIT)
                        .setTransactionStartOffset(id)
                        .build())
                .toList();
        RecordBatch left = FakeSource.batch(8, 2, 7, 500);
        left.setTransactional();
        source.fetched = FakeSource.fetched(10, left);
        CopyTail tail = new CopyTail(new MirrorLogs.Position(0, 10, 10, true, open, null), 1);
        assertEquals(Set.of(6 | Mirroring.PRODUCER_BIT), test.await(() -> verification.doomed(tail, 0)));
    }
}
