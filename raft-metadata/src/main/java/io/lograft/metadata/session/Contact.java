package io.lograft.metadata.session;

/**
 * When a broker was last heard of. Stamped by the callback that received the bytes, before any queue, so that a
 * controller with a long queue does not take its own delay for the broker's silence. Thread-safe.
 */
final class Contact {
    private final long sinceMs;
    private volatile long atMs;
    private volatile boolean disksFull;
    private volatile long metadataVersion;

    Contact(long nowMs) {
        sinceMs = nowMs;
        atMs = nowMs;
    }

    /** When the broker was first heard of. */
    long sinceMs() {
        return sinceMs;
    }

    void stamp(long nowMs) {
        atMs = nowMs;
    }

    void setDisksFull(boolean full) {
        disksFull = full;
    }

    /** As of the newest heartbeat. */
    boolean disksFull() {
        return disksFull;
    }

    void setMetadataVersion(long version) {
        metadataVersion = version;
    }

    /** As of the newest heartbeat; 0 before the first. */
    long metadataVersion() {
        return metadataVersion;
    }

    long atMs() {
        return atMs;
    }
}
