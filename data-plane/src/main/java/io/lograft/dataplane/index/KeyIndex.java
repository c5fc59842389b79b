package io.lograft.dataplane.index;

import io.lograft.base.Rng;
import io.lograft.dataplane.log.DerivedFiles;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.keys.KeyFile;
import io.lograft.dataplane.log.keys.RecentKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key index of one replica. It opens the files that still match the log. In a compacted topic it builds a new table beside the
 * current one from time to time, because nothing else removes the entries of compacted records. Owned by the partition's loop.
 */
public final class KeyIndex implements KeyTable.Owner {
    /** A table is not worth building again before it has written this many files. */
    private static final long REBUILT_FILES_MIN = 4;

    final ReplicaLog log;
    final IndexResources resources;
    private final KeyDirectory directory;
    private final Rng rng;
    private final Runnable onProgress;
    private final List<LongConsumer> watchers = new ArrayList<>();

    private @Nullable KeyTable current;
    private @Nullable KeyTable successor;
    private @Nullable IOException openFailure;
    private long rebuildAtEntries;
    private boolean compacted;
    private boolean closed;

    KeyIndex(ReplicaLog log, IndexResources resources, DerivedFiles place, Runnable onProgress) {
        this.log = log;
        this.resources = resources;
        this.directory = new KeyDirectory(place, resources.loop);
        this.rng = place.rng();
        this.onProgress = onProgress;
    }

    public static long hash(byte[] key) {
        return RecentKeys.hash(key);
    }

    /** Indexes what it can at once, and returns whether it then has every record below the offset. */
    public boolean catchUp(long offset) {
        return tableUpTo(offset) != null;
    }

    /** Why {@link #catchUp} has returned false. */
    public String delay() {
        Exception problem = current == null ? openFailure : current.problem();
        return "the partition's key index is "
                + (current == null
                        ? "being opened"
                        : "being built, and is at offset " + current.endOffset() + " of " + log.endOffset())
                + (problem == null ? "" : " (" + problem.getMessage() + ")");
    }

    /** Reports the hash of each key that is indexed from now on. */
    public void watch(LongConsumer watcher) {
        watchers.add(watcher);
    }

    public void unwatch(LongConsumer watcher) {
        watchers.remove(watcher);
    }

    /** Null if it lacks records below the offset. */
    @Nullable
    KeyTable tableUpTo(long offset) {
        if (current != null) {
            current.catchUp();
            rebuildIfDue(current);
        }
        return current != null && current.endOffset() >= offset ? current : null;
    }

    void setCompacted(boolean isCompacted) {
        compacted = isCompacted;
    }

    void open() {
        if (closed) {
            return;
        }
        directory.list(this::onListed, failure -> {
            openFailure = failure;
            directory.retryLater(this::open);
        });
    }

    void onCut() {
        tables().forEach(KeyTable::onCut);
    }

    void close(boolean deleteFiles) {
        closed = true;
        tables().forEach(table -> table.close(deleteFiles));
        current = null;
        successor = null;
    }

    @Override
    public void onKey(KeyTable table, long hash) {
        for (int i = 0; table == current && i < watchers.size(); i++) {
            watchers.get(i).accept(hash);
        }
    }

    @Override
    public void onProgress() {
        tableUpTo(0);
        onProgress.run();
    }

    private Stream<KeyTable> tables() {
        return Stream.of(current, successor).filter(Objects::nonNull);
    }

    private void onListed(List<KeyFile> found) {
        if (closed) {
            return;
        }
        List<KeyFile> chain = found.stream()
                .collect(Collectors.groupingBy(KeyFile::generation, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(this::chainOf)
                .filter(files -> !files.isEmpty())
                .max(Comparator.comparingLong(
                        files -> files.get(files.size() - 1).endOffset()))
                .orElse(List.of());
        directory.delete(found.stream().filter(file -> !chain.contains(file)).toList());
        use(new KeyTable(
                log,
                resources,
                directory,
                this,
                chain.isEmpty() ? 0 : chain.get(0).generation(),
                chain));
        // How many entries the last build had is not stored. By chance, a rebuild comes equally often however many
        // restarts there are.
        rebuildAtEntries -= Math.floorMod(
                rng.nextLong(), 1 + chain.stream().mapToLong(KeyFile::entries).sum());
        onProgress();
    }

    /** The files that cover the log from its start without a gap. A merged file is preferred to its sources. */
    private List<KeyFile> chainOf(List<KeyFile> files) {
        List<KeyFile> chain = new ArrayList<>();
        long offset = log.logStartOffset();
        while (true) {
            long reached = offset;
            Optional<KeyFile> next = files.stream()
                    .filter(file -> chain.isEmpty() ? file.startOffset() <= reached : file.startOffset() == reached)
                    .filter(file -> file.endOffset() > reached && KeyTable.validCount(List.of(file), log) == 1)
                    .max(Comparator.comparingLong(KeyFile::endOffset));
            if (next.isEmpty()) {
                return chain;
            }
            chain.add(next.get());
            offset = next.get().endOffset();
        }
    }

    private void use(KeyTable table) {
        current = table;
        rebuildAtEntries = Math.max(REBUILT_FILES_MIN * resources.keyShare(), 2 * table.writtenEntries());
    }

    private void rebuildIfDue(KeyTable table) {
        if (successor == null && compacted && table.writtenEntries() >= rebuildAtEntries) {
            successor = new KeyTable(log, resources, directory, this, table.generation + 1, List.of());
        }
        KeyTable next = successor;
        if (next == null) {
            return;
        }
        next.catchUp();
        if (next.endOffset() >= log.endOffset() && table.endOffset() >= log.endOffset()) {
            successor = null;
            table.close(true);
            use(next);
        }
    }
}
