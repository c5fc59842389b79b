package io.lograft.dataplane.log;

import org.jspecify.annotations.NullMarked;

/**
 * A topic's settings for tiered storage.
 *
 * @param localRetentionMs uploaded records older than this may be evicted from the disk; -1 for never
 * @param localRetentionBytes they may also be evicted above this size; -1 for unlimited
 */
@NullMarked
public record Tiering(Mode mode, long localRetentionMs, long localRetentionBytes) {
    public static final Tiering OFF = new Tiering(Mode.OFF, -1, -1);

    /** What happens in the store. */
    public enum Mode {
        /** Nothing, unless the log has records only there; then as {@link #KEEP}. */
        OFF,
        /** Records are uploaded. */
        UPLOAD,
        /** What was uploaded stays readable until retention deletes it. */
        KEEP,
        /** What was uploaded is deleted. */
        DELETE
    }

    public boolean isEnabled() {
        return mode == Mode.UPLOAD || mode == Mode.KEEP;
    }
}
