package io.lograft.dataplane.log.read;

import io.lograft.dataplane.log.transaction.AbortedPage;
import io.lograft.dataplane.log.transaction.AbortedTransaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The pages of aborted transactions that a node's logs have loaded. Drops the least recently used ones. Thread-safe. */
@NullMarked
public final class AbortedPageCache {
    private static final int PAGE_BYTES = 200;
    private static final int ENTRY_BYTES = 48;

    private record Key(Object owner, AbortedPage page) {}

    private final long budgetBytes;
    private final LongConsumer onCharged;
    private final LinkedHashMap<Key, List<AbortedTransaction>> pages = new LinkedHashMap<>(16, 0.75f, true);
    private volatile long usedBytes;

    /** {@code onCharged} gets each change of {@link #usedBytes}. */
    AbortedPageCache(long budgetBytes, LongConsumer onCharged) {
        this.budgetBytes = budgetBytes;
        this.onCharged = onCharged;
    }

    long usedBytes() {
        return usedBytes;
    }

    /** {@code owner} stands for one log, and is compared by identity. */
    public synchronized @Nullable List<AbortedTransaction> get(Object owner, AbortedPage page) {
        return pages.get(new Key(owner, page));
    }

    public synchronized void put(Object owner, AbortedPage page, List<AbortedTransaction> entries) {
        remove(owner, page);
        pages.put(new Key(owner, page), entries);
        charge(bytesOf(entries));
        while (usedBytes > budgetBytes) {
            Key eldest = pages.keySet().iterator().next();
            remove(eldest.owner(), eldest.page());
        }
    }

    public synchronized void remove(Object owner, AbortedPage page) {
        List<AbortedTransaction> removed = pages.remove(new Key(owner, page));
        if (removed != null) {
            charge(-bytesOf(removed));
        }
    }

    private synchronized void charge(long bytes) {
        usedBytes += bytes;
        onCharged.accept(bytes);
    }

    private static long bytesOf(List<AbortedTransaction> entries) {
        return PAGE_BYTES + (long) ENTRY_BYTES * entries.size();
    }
}
