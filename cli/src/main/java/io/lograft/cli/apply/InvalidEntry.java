package io.lograft.cli.apply;

/** A mistake in a cluster file. The message begins with the file and line. */
final class InvalidEntry extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidEntry(String where, String problem) {
        super(where + ": " + problem);
    }
}
