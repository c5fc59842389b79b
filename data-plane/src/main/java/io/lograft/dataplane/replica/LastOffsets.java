package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.dataplane.index.KeyIndex;
import io.lograft.dataplane.index.KeySearch;
import io.lograft.proto.batch.RecordCursor;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the last offsets of some keys, up to the log's end, and forgets each as soon as a further record of its key is indexed. Other
 * appends therefore need not wait for the searches. Owned by the partition's loop.
 */
@NullMarked
final class LastOffsets {
    /**
     * The result of one key's search.
     *
     * @param offset -1 if the key has no record
     * @param problem why the offset is not known, if that concerns only this key
     */
    record Last(long offset, @Nullable LograftException problem) {}

    private final class Search implements KeySearch.Visitor {
        private long offset = -1;
        private @Nullable LograftException problem;
        private boolean done;

        @Override
        public void onBatch(int bytes) {
            advanced = true;
        }

        @Override
        public boolean isWanted() {
            return task.isWanted();
        }

        @Override
        public boolean onRecord(RecordCursor record) {
            offset = record.offset();
            return true;
        }

        @Override
        public void onEnd(boolean missed) {
            done = true;
            advanced = true;
            if (--searching == 0 && !starting) {
                task.step();
            }
        }

        @Override
        public void onFailed(LograftException why) {
            if (why.code() == ErrorCode.NOT_READY) {
                task.retryLater(String.valueOf(why.getMessage()));
            } else {
                problem = why;
                onEnd(false);
            }
        }
    }

    final KeyIndex index;
    private final IndexTasks.Task task;
    private final Set<ByteBuffer> keys;
    private final Map<Long, Map<ByteBuffer, Search>> byHash = new HashMap<>();
    private final LongConsumer watcher = byHash::remove;
    private int searching;
    private boolean starting;
    private boolean advanced;

    /** The keys wrap whole arrays. */
    LastOffsets(KeyIndex index, IndexTasks.Task task, Set<ByteBuffer> keys) {
        this.index = index;
        this.task = task;
        this.keys = keys;
        index.watch(watcher);
    }

    /** Returns whether all are known. If not, the task's next step follows, unless it fails. The index must be at the log's end. */
    boolean search() {
        starting = true;
        for (ByteBuffer key : keys) {
            Search last = new Search();
            if (known(key).putIfAbsent(key, last) == null) {
                searching++;
                new KeySearch(index, bytes(key), 0, task.tasks.log.endOffset(), true, last).run();
            }
        }
        starting = false;
        return searching == 0;
    }

    /** Empty while the key's search has not ended. The index must be at the log's end. */
    Optional<Last> of(ByteBuffer key) {
        return Optional.ofNullable(known(key).get(key))
                .filter(search -> search.done)
                .map(search -> new Last(search.offset, search.problem));
    }

    /** Whether any search has got further since the last call. */
    boolean hasAdvanced() {
        boolean has = advanced;
        advanced = false;
        return has;
    }

    void close() {
        index.unwatch(watcher);
    }

    private Map<ByteBuffer, Search> known(ByteBuffer key) {
        return byHash.computeIfAbsent(KeyIndex.hash(bytes(key)), hash -> new HashMap<>(2));
    }

    private static byte[] bytes(ByteBuffer key) {
        byte[] bytes = new byte[key.remaining()];
        key.get(0, bytes);
        return bytes;
    }
}
