package io.lograft.sql.http.exchange;

/** A request that is answered with an error status before any statement runs. */
public final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    public final int status;

    public Refusal(int status, String message) {
        super(message);
        this.status = status;
    }
}
