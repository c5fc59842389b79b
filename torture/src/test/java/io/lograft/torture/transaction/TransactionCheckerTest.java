package io.lograft.torture.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.torture.transaction.TransactionChecker.Anomaly;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Plants each anomaly in a history of three transactions with two records each. */
class TransactionCheckerTest {
    private static final List<JournalEntry> JOURNAL = Stream.of(
                    "1 BEGIN committed 2",
                    "2 COMMITTING committed 2",
                    "3 COMMITTED committed 2",
                    "4 BEGIN aborted 2",
                    "5 ABORTED aborted 2",
                    "6 BEGIN unknown 2",
                    "7 COMMITTING unknown 2",
                    "8 FAILED unknown 2")
            .map(JournalEntry::parse)
            .toList();

    private final List<Output> outputs = new ArrayList<>();

    private void read(String transaction, long... offsets) {
        for (long offset : offsets) {
            outputs.add(new Output(transaction, new Input(0, offset)));
        }
    }

    private Set<Anomaly> checkAt(long committedOffset, Integer... unfinished) {
        return TransactionChecker.check(JOURNAL, outputs, Map.of(0, committedOffset), Set.of(unfinished))
                .keySet();
    }

    @Test
    void anUnknownOutcomeMayBeEither() {
        read("committed", 0, 1);
        assertEquals(Set.of(), checkAt(2));
        read("unknown", 2, 3);
        assertEquals(Set.of(), checkAt(4));
    }

    @Test
    void findsAnAbortedRead() {
        read("committed", 0, 1);
        read("aborted", 2, 3);
        assertEquals(Set.of(Anomaly.ABORTED_READ), checkAt(4));
    }

    @Test
    void findsALostTransactionEvenIfAnotherRepeatedItsWork() {
        read("unknown", 0, 1);
        assertEquals(Set.of(Anomaly.LOST_WRITE), checkAt(2));
    }

    @Test
    void findsOffsetsWithoutRecords() {
        read("committed", 0, 1);
        assertEquals(Set.of(Anomaly.LOST_WRITE), checkAt(4));
    }

    @Test
    void findsHalfATransaction() {
        read("committed", 0, 1);
        read("unknown", 2);
        assertEquals(Set.of(Anomaly.TORN_TRANSACTION), checkAt(3));
    }

    @Test
    void findsRecordsWithoutOffsets() {
        read("committed", 0, 1);
        assertEquals(Set.of(Anomaly.TORN_TRANSACTION), checkAt(1));
    }

    @Test
    void findsAHangingTransaction() {
        read("committed", 0, 1);
        assertEquals(Set.of(Anomaly.HANGING_TRANSACTION), checkAt(2, 0));
    }

    @Test
    void findsAnInputThatWasProcessedTwice() {
        read("committed", 0, 1);
        read("unknown", 1, 2);
        assertEquals(Set.of(Anomaly.DUPLICATE_OUTPUT), checkAt(3));
    }

    @Test
    void findsARecordThatWasWrittenTwice() {
        read("committed", 0, 1, 1);
        assertEquals(Set.of(Anomaly.DUPLICATE_OUTPUT), checkAt(2));
    }
}
