package io.lograft.schema.model;

/** A record does not fit its schema. The path of the field is collected while the exception propagates. */
public final class RecordMismatch extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int PATH_CHARS_MAX = 300;

    private final String problem;
    private String path = "";

    public RecordMismatch(String problem) {
        super(null, null, false, false);
        this.problem = problem;
    }

    /** The mismatch lies within this field. */
    public RecordMismatch in(String field) {
        return prefixed("." + field);
    }

    /** The mismatch lies within this element. */
    public RecordMismatch in(long index) {
        return prefixed("[" + index + "]");
    }

    private RecordMismatch prefixed(String step) {
        String longer = step + path;
        path = longer.substring(0, Math.min(longer.length(), PATH_CHARS_MAX));
        return this;
    }

    @Override
    public String getMessage() {
        return path.isEmpty() ? problem : "field '" + Limits.detail(path.replaceFirst("^\\.", "")) + "': " + problem;
    }
}
