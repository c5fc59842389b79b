package io.lograft.sql.http;

/** A request that is answered with an error status before any statement runs. */
final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    final int status;

    Refusal(int status, String message) {
        super(message);
        this.status = status;
    }
}
