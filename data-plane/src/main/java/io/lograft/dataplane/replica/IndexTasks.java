package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import io.lograft.dataplane.index.ReplicaIndexes;
import io.lograft.dataplane.log.ReplicaLog;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The requests that one leader is answering from its indexes. Each ends by its deadline, or with the leadership. Owned by the partition's loop. */
@NullMarked
final class IndexTasks {
    /** After this long, a request that waits for an index is refused, so that its caller learns why. */
    private static final long INDEX_WAIT_MS = 2_000;

    final EventLoop loop;
    final ReplicaLog log;
    final ReplicaIndexes indexes;
    private final Set<Task> open = new LinkedHashSet<>();

    IndexTasks(EventLoop loop, ReplicaLog log, ReplicaIndexes indexes) {
        this.loop = loop;
        this.log = log;
        this.indexes = indexes;
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    void failAll(ErrorCode code, String message) {
        List.copyOf(open).forEach(task -> task.fail(code, message));
    }

    /** One request. */
    abstract static class Task {
        final IndexTasks tasks;
        private final long deadlineMs;
        private final Runnable resume = this::resume;
        private @Nullable Supplier<String> awaited;
        private @Nullable Timer timer;
        private boolean ended;

        Task(IndexTasks tasks, long deadlineMs) {
            this.tasks = tasks;
            this.deadlineMs = deadlineMs;
        }

        /** Continues as far as it can without waiting. */
        abstract void step();

        abstract void onFailed(ErrorCode code, String message);

        /** The request is slow for this reason. It may now end with the part that it knows. */
        abstract void onSlow(String why);

        final void start() {
            step();
            if (!ended) {
                tasks.open.add(this);
                checkLater();
            }
        }

        public final boolean isWanted() {
            return !ended;
        }

        /** Repeats {@link #step} when an index has got further. */
        final void await(Supplier<String> why) {
            if (awaited == null) {
                tasks.indexes.await(resume);
            }
            awaited = why;
        }

        /** Must be called before the answer. */
        void end() {
            ended = true;
            tasks.open.remove(this);
            tasks.indexes.stopAwaiting(resume);
            if (timer != null) {
                timer.cancel();
            }
        }

        final void fail(ErrorCode code, String message) {
            if (!ended) {
                end();
                onFailed(code, message);
            }
        }

        /** The caller may repeat the request, and nothing was written. */
        final void retryLater(String why) {
            fail(ErrorCode.THROTTLED, why);
        }

        final void lacksKeyIndex() {
            retryLater("the partition's leader has no key index; set key.index.enable=true on the topic");
        }

        private void resume() {
            awaited = null;
            if (!ended) {
                step();
            }
        }

        private void checkLater() {
            long leftMs = deadlineMs - tasks.loop.clock().monotonicMs();
            timer = tasks.loop.schedule(Math.max(0, Math.min(leftMs, INDEX_WAIT_MS)), () -> {
                String why = awaited != null
                        ? awaited.get()
                        : "the key's records could not be read in time from the disk or from tiered storage";
                onSlow(why);
                if (ended || awaited != null || leftMs <= INDEX_WAIT_MS) {
                    retryLater(why);
                } else {
                    checkLater();
                }
            });
        }
    }
}
