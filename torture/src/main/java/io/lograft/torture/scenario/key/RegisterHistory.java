package io.lograft.torture.scenario.key;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The calls on one key, which is a register whose value is its last offset. Offsets only grow, so the final log fixes the order of all
 * writes, and linearizability can be decided without a search. Thread-safe.
 */
final class RegisterHistory {
    static final long UNKNOWN = Long.MIN_VALUE;

    /** A record of the final log. */
    record Stored(long offset, String value) {}

    /**
     * A finished call.
     *
     * @param value of an append; null for a read
     * @param seen the key's last offset just after the call, by its response, or {@link #UNKNOWN}
     * @param written whether the response says that the append took effect
     */
    record Call(long beganNs, long endedNs, @Nullable String value, long expected, long seen, boolean written) {}

    private final List<Call> calls = new ArrayList<>();

    synchronized void add(Call call) {
        calls.add(call);
    }

    synchronized long count(Predicate<Call> wanted) {
        return calls.stream().filter(wanted).count();
    }

    /** What makes the history not linearizable; empty if it is. */
    synchronized List<String> violations(List<Stored> log) {
        List<String> found = new ArrayList<>();
        Map<Long, Call> writers = writers(log, found);
        List<Call> answered =
                calls.stream().filter(call -> call.seen() != UNKNOWN).toList();
        for (Call call : answered) {
            Call writer = writers.get(call.seen());
            if (call.written() && !call.equals(writer)) {
                found.add(call + " was acknowledged, and is not in the log");
            } else if (call.seen() >= 0 && (writer == null || writer.beganNs() > call.endedNs())) {
                found.add(call + " saw a record that was not written by then");
            } else if (call.value() != null && !call.written() && call.seen() == call.expected()) {
                found.add(call + " was refused although its condition held");
            }
        }
        checkRealTime(answered, found);
        return found;
    }

    /** The call behind each offset, which must have expected the offset before. */
    private Map<Long, Call> writers(List<Stored> log, List<String> found) {
        Map<String, Call> unused = new HashMap<>();
        calls.stream().filter(call -> call.value() != null).forEach(call -> unused.put(call.value(), call));
        Map<Long, Call> writers = new HashMap<>();
        long previous = -1;
        for (Stored stored : log) {
            Call call = unused.remove(stored.value());
            if (call == null) {
                found.add(stored + " is a duplicate, or was never sent");
            } else if (call.expected() != previous || (call.seen() != UNKNOWN && !call.written())) {
                found.add(stored + " follows offset " + previous + ", and was written by " + call);
            } else {
                writers.put(stored.offset(), call);
            }
            previous = stored.offset();
        }
        return writers;
    }

    /** No call sees less than one that had ended before it began. */
    private static void checkRealTime(List<Call> answered, List<String> found) {
        ArrayDeque<Call> byEnd = new ArrayDeque<>(answered.stream()
                .sorted(Comparator.comparingLong(Call::endedNs))
                .toList());
        long known = -1;
        for (Call call : answered.stream()
                .sorted(Comparator.comparingLong(Call::beganNs))
                .toList()) {
            while (!byEnd.isEmpty() && byEnd.element().endedNs() < call.beganNs()) {
                known = Math.max(known, byEnd.remove().seen());
            }
            if ((call.written() ? call.expected() : call.seen()) < known) {
                found.add(call + " is stale: offset " + known + " was known before it began");
            }
        }
    }
}
