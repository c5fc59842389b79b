package io.lograft.dataplane.log.store;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.read.AbortedPageCache;
import io.lograft.dataplane.log.transaction.AbortedPage;
import io.lograft.dataplane.log.transaction.AbortedRange;
import io.lograft.dataplane.log.transaction.AbortedTransaction;
import io.lograft.dataplane.log.transaction.TransactionIndex;
import io.lograft.proto.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes, loads and rebuilds the pages of one log's aborted transactions. Owned by the partition's loop. */
@NullMarked
final class AbortedIndex {
    private static final Logger LOG = LogManager.getLogger(AbortedIndex.class);
    /** At least this many recent aborts are written out in a round of upkeep. */
    private static final int IDLE_ENTRIES = 64;

    private static final int COMPACTED_ENTRIES_MAX = 65_536;
    private static final int SCAN_BYTES = 256 << 10;

    private final LogState state;
    private final LoopLogs loops;
    private final LogJobs jobs;
    private final LogReader.Host log;
    private final Map<AbortedPage, List<AbortedTransaction>> unwritten = new HashMap<>();
    private final Map<AbortedPage, List<Consumer<Optional<List<AbortedTransaction>>>>> loading = new HashMap<>();
    /** Pages that were rebuilt from the log start offset on, and so must not be written. */
    private final Set<AbortedPage> partial = new HashSet<>();

    /** Stands for this log in the node's cache, which must not keep a closed log reachable. */
    private final Object owner = new Object();

    private final AbortedPageCache cache;
    private @Nullable AbortedPage lastLoaded;

    AbortedIndex(LogState state, LoopLogs loops, LogJobs jobs, LogReader.Host log) {
        this.state = state;
        this.loops = loops;
        this.jobs = jobs;
        this.log = log;
        this.cache = loops.tailShard().abortedPages();
    }

    /** Moves the recent aborts to a file if there are at least this many. */
    void spill(int entriesMin) {
        TransactionIndex.Sealed sealed = state.producers.transactions().seal(entriesMin);
        if (sealed != null) {
            write(sealed);
        }
    }

    private void write(TransactionIndex.Sealed sealed) {
        unwritten.put(sealed.page(), sealed.entries());
        jobs.writeAborted(sealed, () -> unwritten.remove(sealed.page()));
    }

    /** Frees memory and files. Goes by the first segment, because the log start offset can fall back in a crash. */
    void trim() {
        dropLastLoaded();
        long goneBelow = Math.max(
                state.cleanedTo,
                state.sealed.isEmpty()
                        ? state.newestBase()
                        : state.sealed.get(0).baseOffset());
        if (state.producers.transactions().dropBelow(goneBelow)) {
            jobs.deleteAbortedBelow(goneBelow);
            forget();
        }
        spill(IDLE_ENTRIES);
    }

    /** After a truncation or reset. */
    void forget() {
        partial.forEach(page -> cache.remove(owner, page));
        partial.clear();
        dropLastLoaded();
    }

    private void dropLastLoaded() {
        if (lastLoaded != null && !partial.contains(lastLoaded)) {
            cache.remove(owner, lastLoaded);
        }
        lastLoaded = null;
    }

    /** As {@link #find}, but the range ends early if it has too many aborts to hold in memory. */
    void findSome(long startOffset, long endOffset, Consumer<Optional<AbortedRange>> then) {
        long entries = 0;
        for (AbortedPage page : state.producers.transactions().pages(startOffset, endOffset)) {
            entries += page.count();
            if (entries >= COMPACTED_ENTRIES_MAX) {
                find(startOffset, Math.min(endOffset, page.lastMarker() + 1), then);
                return;
            }
        }
        find(startOffset, endOffset, then);
    }

    /** Answers at once unless a file must be read; with nothing if the log changed or failed meanwhile. */
    void find(long startOffset, long endOffset, Consumer<Optional<AbortedRange>> then) {
        TransactionIndex index = state.producers.transactions();
        AbortedRange range = new AbortedRange(startOffset, endOffset);
        range.addAll(index.recent());
        collect(index.pages(startOffset, endOffset).iterator(), range, then);
    }

    private void collect(Iterator<AbortedPage> pages, AbortedRange range, Consumer<Optional<AbortedRange>> then) {
        while (pages.hasNext()) {
            AbortedPage page = pages.next();
            List<AbortedTransaction> held = unwritten.getOrDefault(page, cache.get(owner, page));
            if (held == null) {
                load(
                        page,
                        loaded -> loaded.ifPresentOrElse(
                                entries -> {
                                    range.addAll(entries);
                                    collect(pages, range, then);
                                },
                                () -> then.accept(Optional.empty())));
                return;
            }
            range.addAll(held);
        }
        then.accept(Optional.of(range));
    }

    private void load(AbortedPage page, Consumer<Optional<List<AbortedTransaction>>> then) {
        var waiting = loading.computeIfAbsent(page, absent -> new ArrayList<>());
        waiting.add(then);
        if (waiting.size() > 1) {
            return;
        }
        Rebuild rebuild = new Rebuild(page);
        loops.context().readers().execute(() -> {
            try {
                List<AbortedTransaction> entries = state.files.readAborted(page);
                loops.loop().execute(() -> onLoaded(page, Optional.of(entries)));
            } catch (IOException | LograftException unusable) {
                LOG.info("{}: rebuilding aborted transactions from the log: {}", state.id, unusable.toString());
                loops.loop().execute(() -> rebuild.scanFrom(page.firstOffset()));
            }
        });
    }

    private void onLoaded(AbortedPage page, Optional<List<AbortedTransaction>> entries) {
        entries.ifPresent(found -> {
            dropLastLoaded();
            lastLoaded = page;
            cache.put(owner, page, found);
        });
        Objects.requireNonNull(loading.remove(page)).forEach(waiter -> waiter.accept(entries));
    }

    /** Finds a page's transactions in the log. */
    private final class Rebuild implements ReplicaLog.ReadCallback {
        private final AbortedPage page;
        private final int generation = state.generation;
        private final TransactionIndex scanned = new TransactionIndex();
        /** Records below the log start offset cannot be read, but return if it falls back. */
        private boolean complete = true;

        Rebuild(AbortedPage page) {
            this.page = page;
        }

        void scanFrom(long offset) {
            if (offset == page.firstOffset() && offset < state.localLogStartOffset) {
                complete = false;
                scanFrom(state.localLogStartOffset);
            } else if (generation != state.generation) {
                onLoaded(page, Optional.empty());
            } else if (offset <= page.lastMarker()) {
                log.read(offset, state.endOffset, SCAN_BYTES, this);
            } else {
                if (complete) {
                    write(new TransactionIndex.Sealed(page, scanned.recent()));
                } else {
                    partial.add(page);
                }
                onLoaded(page, Optional.of(scanned.recent()));
            }
        }

        @Override
        public void onBatches(List<ByteBuffer> buffers, long nextOffset) {
            if (buffers.isEmpty()) {
                onLoaded(page, Optional.empty());
                return;
            }
            RecordBatch batch = new RecordBatch();
            for (ByteBuffer buffer : buffers) {
                for (int at = buffer.position(); at < buffer.limit(); at = batch.endPosition()) {
                    if (batch.wrap(buffer, at).baseOffset() <= page.lastMarker()) {
                        scanned.update(batch, 0);
                    }
                }
            }
            scanned.dropBelow(page.firstMarker());
            loops.loop().execute(() -> scanFrom(nextOffset));
        }

        @Override
        public void onError(ErrorCode code, String message) {
            onLoaded(page, Optional.empty());
        }
    }
}
