package io.lograft.torture.transaction;

/** A line of an application's journal. The time is wall-clock time; {@code records} is the size of the transaction. */
public record JournalEntry(long timeMs, Kind kind, String transaction, int records) {
    /** BEGIN and COMMITTING are written before the call, and the others after it. */
    public enum Kind {
        INITIALIZED,
        BEGIN,
        PAUSED,
        COMMITTING,
        COMMITTED,
        ABORTED,
        FAILED
    }

    public static JournalEntry parse(String line) {
        String[] fields = line.split(" ", -1);
        return new JournalEntry(
                Long.parseLong(fields[0]), Kind.valueOf(fields[1]), fields[2], Integer.parseInt(fields[3]));
    }

    String toLine() {
        return timeMs + " " + kind + " " + transaction + " " + records + "\n";
    }
}
