package io.lograft.dataplane.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.internal.v1.Marker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatCheckTest {
    /** The offsets of a repeated marker are those of the log's last record, which may be any producer's. */
    @Test
    void aRepeatedMarkerIsNotCompared() {
        List<AppendResult> answers = new ArrayList<>();
        RepeatCheck repeats = new RepeatCheck(
                new StuckLogs(new TopicIdPartition(new TopicId(1, 2), 0)),
                new AdmissionQueue.Budget(1 << 20),
                (produce, result) -> answers.add(result));
        AppendResult repeated = AppendResult.duplicateOf(6, 7);

        repeats.check(
                new PendingProduce(
                        Acks.ALL, 0, TransactionMarker.of(5, (short) 0, true, 1, 0), null, Marker.getDefaultInstance()),
                repeated);

        assertEquals(List.of(repeated), answers);
    }
}
