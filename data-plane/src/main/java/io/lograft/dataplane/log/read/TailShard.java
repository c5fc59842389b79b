package io.lograft.dataplane.log.read;

import io.lograft.base.EventLoop;
import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One loop's part of the tail cache: the order in which its logs appended. Owned by its loop, but for {@link
 * #askToTrim}.
 */
public final class TailShard {
    /** What an entry costs beside its bytes: the view, the references to it, the array's header. */
    static final int ENTRY_OVERHEAD_BYTES = 96;

    private static final int SPARE_ELEMENTS = 1024;

    /**
     * A batch is kept for one to two of these for each 32 MiB of the budget, if others are appended. Whoever reads the tail
     * needs it within milliseconds; what stays longer is copied at each collection of the young generation, and every
     * record that is written meanwhile waits for that. Who gives the cache more wants it to hold more.
     */
    private static final long STRETCH_NS = 500_000_000;

    private static final long BYTES_FOR_A_STRETCH = 32 << 20;

    private final TailCache cache;
    private final EventLoop loop;
    private final AtomicBoolean asked = new AtomicBoolean();

    /** One element for each entry of each log, oldest first; a log that lost entries has some to spare. */
    private ArrayDeque<Tail> order = new ArrayDeque<>();

    /** How many of the elements, the oldest, were there when this stretch of time began. */
    private int earlier;

    private final long stretchNs;
    private long stretchBeganNs;

    private int entries;
    private long heldBytes;

    TailShard(TailCache cache, EventLoop loop) {
        this.cache = cache;
        this.loop = loop;
        this.stretchNs = STRETCH_NS * Math.max(1, cache.budgetBytes() / BYTES_FOR_A_STRETCH);
        this.stretchBeganNs = loop.clock().monotonicNs();
    }

    public AbortedPageCache abortedPages() {
        return cache.abortedPages();
    }

    long nowNs() {
        return loop.clock().monotonicNs();
    }

    boolean isEnabled() {
        return cache.budgetBytes() > 0;
    }

    /** Notes that the log added an entry of this size, and drops what is old or over the budget. */
    void added(Tail tail, int bytes) {
        dropOld();
        order.addLast(tail);
        entries++;
        held(bytes + ENTRY_OVERHEAD_BYTES);
        if (!cache.isOverBudget()) {
            return;
        }
        trim();
        if (cache.isOverBudget()) {
            cache.askOthersToTrim(this);
        }
    }

    /** Notes that a log dropped an entry of this size. */
    void removed(int bytes) {
        entries--;
        held(-(bytes + ENTRY_OVERHEAD_BYTES));
        if (order.size() > 2 * entries + SPARE_ELEMENTS) {
            dropSpareElements();
        }
    }

    /** From any thread. */
    void askToTrim() {
        if (asked.compareAndSet(false, true)) {
            loop.execute(() -> {
                asked.set(false);
                trim();
            });
        }
    }

    private void trim() {
        long share = cache.shareBytes();
        while (cache.isOverBudget() && heldBytes > share && !order.isEmpty()) {
            dropOldest();
        }
    }

    private void dropOld() {
        long now = nowNs();
        if (now - stretchBeganNs < stretchNs) {
            return;
        }
        while (earlier > 0) {
            dropOldest();
        }
        earlier = order.size();
        stretchBeganNs = now;
    }

    private void dropOldest() {
        earlier = Math.max(0, earlier - 1);
        order.removeFirst().takeTurn();
    }

    /** Keeps the newest elements of each log, as many as it has entries. */
    private void dropSpareElements() {
        Map<Tail, Integer> kept = new IdentityHashMap<>();
        ArrayDeque<Tail> packed = new ArrayDeque<>(entries + 1);
        int position = order.size();
        int keptEarlier = 0;
        for (Iterator<Tail> newestFirst = order.descendingIterator(); newestFirst.hasNext(); ) {
            Tail tail = newestFirst.next();
            tail.forgetSpareTurns();
            position--;
            if (kept.merge(tail, 1, Integer::sum) <= tail.entries()) {
                packed.addFirst(tail);
                keptEarlier += position < earlier ? 1 : 0;
            }
        }
        order = packed;
        earlier = keptEarlier;
    }

    private void held(long change) {
        heldBytes += change;
        cache.add(change);
    }
}
