package io.lograft.torture.sim;

import java.util.EnumMap;
import java.util.Map;

/**
 * What a run, or several, came to.
 *
 * @param events executed
 * @param faults that came about, by kind
 * @param committedBatches committed
 * @param acknowledgedBatches acknowledged to writers
 * @param acknowledgedRecords acknowledged to writers
 * @param readRecords given to readers
 * @param leaderChanges elections of a partition's leader
 * @param truncations of logs that cut records
 * @param lossyRestarts starts that found replicas cut, lossy or gone
 * @param elrElections of replicas that were eligible and not in sync
 * @param deduplicatedRetries batches that were in the log already
 * @param snapshots metadata snapshots taken in by voters
 * @param mergedBatches committed batches that a Java producer merged; with transactions, only those of committed ones
 */
record Coverage(
        long events,
        Map<Fault.Kind, Integer> faults,
        long committedBatches,
        long acknowledgedBatches,
        long acknowledgedRecords,
        long readRecords,
        long leaderChanges,
        long truncations,
        long lossyRestarts,
        long elrElections,
        long deduplicatedRetries,
        long snapshots,
        long mergedBatches) {
    static final Coverage NONE = new Coverage(0, Map.of(), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    static Coverage ofEvents(long events) {
        return new Coverage(events, Map.of(), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    }

    static Coverage ofMergedBatches(long batches) {
        return new Coverage(0, Map.of(), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, batches);
    }

    Coverage plus(Coverage other) {
        Map<Fault.Kind, Integer> allFaults = new EnumMap<>(Fault.Kind.class);
        allFaults.putAll(faults);
        other.faults.forEach((kind, count) -> allFaults.merge(kind, count, Integer::sum));
        return new Coverage(
                events + other.events,
                allFaults,
                committedBatches + other.committedBatches,
                acknowledgedBatches + other.acknowledgedBatches,
                acknowledgedRecords + other.acknowledgedRecords,
                readRecords + other.readRecords,
                leaderChanges + other.leaderChanges,
                truncations + other.truncations,
                lossyRestarts + other.lossyRestarts,
                elrElections + other.elrElections,
                deduplicatedRetries + other.deduplicatedRetries,
                snapshots + other.snapshots,
                mergedBatches + other.mergedBatches);
    }

    int totalFaults() {
        return faults.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Whether a run was long and hard enough to count. */
    boolean counts() {
        return acknowledgedBatches >= 1_000 && totalFaults() >= 5;
    }
}
