package io.lograft.dataplane.index;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/**
 * The node's memory for message IDs, {@code message.id.bytes.max}, in pages. It is outside the heap, so that the collector does not copy
 * it. Pages are allocated when they are first needed, and are then reused. Thread-safe.
 */
public final class IdPages {
    static final int SLOT_BYTES = 3 * Long.BYTES;
    static final int PAGE_SLOTS = 128;

    private static final int PAGE_BYTES = PAGE_SLOTS * SLOT_BYTES;
    private static final int SLAB_PAGES = 128;

    private final int pagesMax;
    private final ArrayDeque<ByteBuffer> free = new ArrayDeque<>();
    private int used;
    private int tables;

    public IdPages(long bytesMax) {
        this.pagesMax = (int) (bytesMax / PAGE_BYTES);
    }

    public synchronized long usedBytes() {
        return (long) used * PAGE_BYTES;
    }

    public long bytesMax() {
        return (long) pagesMax * PAGE_BYTES;
    }

    /** The most that a table should take at once, so that it leaves something to the others. */
    int stepPages() {
        return Math.max(1, Math.min(4_096, pagesMax / 16));
    }

    /**
     * Pages with any content; null if there are too few. The last quarter is kept for small tables, which a busy one must not stop, and for a new
     * leader, which must learn its partition's IDs.
     *
     * @param owned the pages that the table has
     */
    synchronized ByteBuffer @Nullable [] take(int count, int owned, boolean forNewLeader) {
        boolean small = owned + count <= Math.max(1, pagesMax / 4 / (tables + 1));
        if (used + count > (small || forNewLeader ? pagesMax : pagesMax / 4 * 3)) {
            return null;
        }
        ByteBuffer[] pages = new ByteBuffer[count];
        for (int i = 0; i < count; i++) {
            if (free.isEmpty()) {
                allocate(Math.min(SLAB_PAGES, pagesMax - used));
            }
            pages[i] = free.pop();
            used++;
        }
        tables += owned == 0 ? 1 : 0;
        return pages;
    }

    /** {@code kept} is the number of pages that the table still has. */
    synchronized void release(ByteBuffer[] pages, int kept) {
        Collections.addAll(free, pages);
        used -= pages.length;
        tables -= kept == 0 ? 1 : 0;
    }

    private void allocate(int pages) {
        ByteBuffer slab = ByteBuffer.allocateDirect(pages * PAGE_BYTES);
        for (int i = 0; i < pages; i++) {
            free.add(slab.slice(i * PAGE_BYTES, PAGE_BYTES).order(ByteOrder.nativeOrder()));
        }
    }
}
