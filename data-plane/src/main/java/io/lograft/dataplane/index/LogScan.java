package io.lograft.dataplane.index;

import io.lograft.base.LograftException;
import io.lograft.base.Timer;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import org.jspecify.annotations.Nullable;

/** Feeds an index the batches that it lacks, up to the log's end, and retries after a failure. Owned by the partition's loop. */
final class LogScan {
    static final long NOTHING = Long.MAX_VALUE;

    private static final int READ_BYTES = 256 << 10;
    private static final int READS_PER_TURN = 8;
    private static final long RETRY_MS = 1_000;

    /** An index. */
    interface Target {
        /** The next offset to read; {@link #NOTHING} if it takes no batch now. */
        long wantedOffset();

        /** Takes a batch that may begin before the wanted offset. Throws a {@link LograftException} to get it again later. */
        void accept(RecordBatch batch, RecordCursor cursor);
    }

    private final ReplicaLog log;
    private final IndexResources resources;
    private final Target target;
    private final Runnable onProgress;

    private @Nullable Read reading;
    private @Nullable Timer pause;
    private @Nullable LograftException failure;
    private boolean running;

    /** {@code onProgress} is called after a read that did not end within {@link #run}. */
    LogScan(ReplicaLog log, IndexResources resources, Target target, Runnable onProgress) {
        this.log = log;
        this.resources = resources;
        this.target = target;
        this.onProgress = onProgress;
    }

    /** Why the last read failed; null if it did not. */
    @Nullable
    LograftException failure() {
        return failure;
    }

    /** Reads what is in memory at once, and continues in the background with the rest. */
    void run() {
        if (running) {
            return;
        }
        running = true;
        for (int reads = 0; reading == null && pause == null; reads++) {
            long offset = target.wantedOffset();
            if (offset >= log.endOffset()) {
                break;
            }
            if (reads == READS_PER_TURN) {
                resumeIn(0);
                break;
            }
            Read read = new Read(offset);
            reading = read;
            read.start(
                    log.inTailCache(offset),
                    resources.scans,
                    () -> log.read(offset, log.endOffset(), READ_BYTES, read));
        }
        running = false;
    }

    /** Drops the read in progress, because the log was truncated or the index is closed. */
    void cancel() {
        reading = null;
        failure = null;
        if (pause != null) {
            pause.cancel();
            pause = null;
        }
    }

    private void resumeIn(long delayMs) {
        pause = resources.loop.schedule(delayMs, () -> {
            pause = null;
            resume();
        });
    }

    private void resume() {
        run();
        onProgress.run();
    }

    private final class Read extends IndexRead {
        private final RecordCursor cursor = new RecordCursor();
        private final long offset;

        Read(long offset) {
            this.offset = offset;
        }

        @Override
        boolean accept(RecordBatch batch) {
            long wanted = reading == this ? target.wantedOffset() : NOTHING;
            // An index that has started over wants an earlier batch.
            if (wanted < offset || wanted == NOTHING) {
                return false;
            }
            if (wanted < batch.nextOffset()) {
                target.accept(batch, cursor);
            }
            // An index may have taken only a part of the batch.
            return target.wantedOffset() >= batch.nextOffset();
        }

        @Override
        void onEnd(@Nullable LograftException why) {
            if (reading != this) {
                return;
            }
            reading = null;
            failure = offset < log.logStartOffset() ? null : why;
            if (failure != null || target.wantedOffset() == offset) {
                resumeIn(RETRY_MS);
            } else if (!running) {
                resume();
            }
        }
    }
}
