package io.lograft.dataplane.log;

import io.lograft.proto.metadata.v1.LossCause;

/**
 * What is known of a replica's log since the last start.
 *
 * @param state what is the matter
 * @param detail for people: file, position and reason; empty if all is well
 */
public record LogHealth(LogStore.Health state, String detail) {
    /** Nothing is wrong. */
    public static final LogHealth GOOD = new LogHealth(LogStore.Health.GOOD, "");

    /** Lossy only because unsynced records may be gone. The checkpoint stores the detail, so its text identifies the cause. */
    public static final LogHealth POWER_CUT = new LogHealth(
            LogStore.Health.LOSSY, "flush=async, and the operating system restarted without a clean stop before");

    private static final String DISK_FAILED = "the disk failed in the last run: ";

    /** Lossy only because its disk failed; damage that recovery finds replaces this. */
    public static LogHealth diskFailed(String reason) {
        return new LogHealth(LogStore.Health.LOSSY, DISK_FAILED + reason);
    }

    /** Why the log may lack records; unspecified unless it is lossy. */
    public LossCause cause() {
        if (state != LogStore.Health.LOSSY) {
            return LossCause.LOSS_CAUSE_UNSPECIFIED;
        }
        if (equals(POWER_CUT)) {
            return LossCause.LOSS_CAUSE_POWER_CUT;
        }
        return detail.startsWith(DISK_FAILED) ? LossCause.LOSS_CAUSE_DISK_FAILURE : LossCause.LOSS_CAUSE_MISSING_DATA;
    }
}
