package io.lograft.torture.transaction;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Compares what a {@code read_committed} reader saw with the applications' journals and the group's final offsets. */
public final class TransactionChecker {
    /** What must not happen. */
    public enum Anomaly {
        /** Output of a transaction whose commit was never requested. */
        ABORTED_READ,
        /** An acknowledged transaction, or an input below the committed offset, has no output. */
        LOST_WRITE,
        /** Only some of a transaction's records are visible, or its records without its offsets. */
        TORN_TRANSACTION,
        /** The reader is held back after all transactions should have ended. */
        HANGING_TRANSACTION,
        /** An input has more than one output. */
        DUPLICATE_OUTPUT
    }

    private final Map<Anomaly, String> found = new EnumMap<>(Anomaly.class);

    private TransactionChecker() {}

    /**
     * Returns one example of each anomaly that occurred.
     *
     * @param committedOffsets by input partition, whose offsets start at 0 and have no gaps
     * @param unfinished the output partitions whose end the reader could not reach
     */
    public static Map<Anomaly, String> check(
            List<JournalEntry> journal,
            List<Output> outputs,
            Map<Integer, Long> committedOffsets,
            Set<Integer> unfinished) {
        TransactionChecker checker = new TransactionChecker();
        checker.checkTransactions(journal, outputs);
        checker.checkInputs(outputs, committedOffsets);
        if (!unfinished.isEmpty()) {
            checker.found.put(Anomaly.HANGING_TRANSACTION, "partitions " + unfinished + " cannot be read to their end");
        }
        return checker.found;
    }

    private void checkTransactions(List<JournalEntry> journal, List<Output> outputs) {
        Map<String, Long> visible =
                outputs.stream().distinct().collect(Collectors.groupingBy(Output::transaction, Collectors.counting()));
        Set<String> unrequested = new HashSet<>(visible.keySet());
        for (JournalEntry entry : journal) {
            long records = visible.getOrDefault(entry.transaction(), 0L);
            if (entry.kind() == JournalEntry.Kind.COMMITTING) {
                unrequested.remove(entry.transaction());
                if (records != 0 && records != entry.records()) {
                    found.putIfAbsent(Anomaly.TORN_TRANSACTION, records + " records are visible of " + entry);
                }
            } else if (entry.kind() == JournalEntry.Kind.COMMITTED && records == 0) {
                found.putIfAbsent(Anomaly.LOST_WRITE, "nothing is visible of " + entry);
            }
        }
        unrequested.forEach(transaction -> found.putIfAbsent(Anomaly.ABORTED_READ, transaction + " is visible"));
    }

    private void checkInputs(List<Output> outputs, Map<Integer, Long> committedOffsets) {
        Map<Input, Output> copied = new HashMap<>();
        for (Output output : outputs) {
            Output earlier = copied.put(output.input(), output);
            if (earlier != null) {
                found.putIfAbsent(Anomaly.DUPLICATE_OUTPUT, earlier + " and " + output);
            }
            if (output.input().offset()
                    >= committedOffsets.getOrDefault(output.input().partition(), 0L)) {
                found.putIfAbsent(Anomaly.TORN_TRANSACTION, output + " is visible, but its offset is not committed");
            }
        }
        committedOffsets.forEach((partition, next) -> LongStream.range(0, next)
                .mapToObj(offset -> new Input(partition, offset))
                .filter(input -> !copied.containsKey(input))
                .findFirst()
                .ifPresent(input -> found.putIfAbsent(Anomaly.LOST_WRITE, input + " is consumed, but has no output")));
    }
}
