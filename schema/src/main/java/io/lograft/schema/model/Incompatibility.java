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

    private static final int PATH_CHARS_MAX = 500;

    public static String child(String path, String field) {
        return path.isEmpty() ? field : path + "." + field;
    }

    /** The same problem, seen from the value that has this one as a field, or as an element such as {@code [0]}. */
    public Incompatibility within(String step) {
        String longer = path.isEmpty() || path.startsWith("[") ? step + path : step + "." + path;
        return new Incompatibility(longer.substring(0, Math.min(longer.length(), PATH_CHARS_MAX)), rule, detail);
    }

    @Override
    public String toString() {
        return (path.isEmpty() ? "the record" : "field '" + Limits.detail(path) + "'") + ": " + detail + " (" + rule
                + ")";
    }
}
