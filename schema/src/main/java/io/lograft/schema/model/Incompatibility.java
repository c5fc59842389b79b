package io.lograft.schema.model;

/**
 * One reason why a reader's schema cannot read a writer's records.
 *
 * @param path the field, such as {@code order.lines[].price}; empty for the whole record
 * @param rule a constant that names the rule, such as {@code TYPE_MISMATCH}
 */
public record Incompatibility(String path, String rule, String detail) {
    /** A check stops after so many. */
    public static final int REPORTED_MAX = 20;

    public static String child(String path, String field) {
        return path.isEmpty() ? field : path + "." + field;
    }

    @Override
    public String toString() {
        return (path.isEmpty() ? "the record" : "field '" + Limits.detail(path) + "'") + ": " + detail + " (" + rule
                + ")";
    }
}
