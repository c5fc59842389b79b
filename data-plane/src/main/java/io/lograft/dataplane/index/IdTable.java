package io.lograft.dataplane.index;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A replica's message IDs, in generations of hash tables. A generation never grows, and is freed whole when its last ID has expired,
 * so no append waits for a rehash. Owned by the partition's loop.
 */
final class IdTable {
    private static final int PAGE_IDS = IdPages.PAGE_SLOTS * 3 / 4;

    /** The fields of a slot, after the ID's high bits. */
    private static final int LOW = 8;

    private static final int CHECKSUM = 12;
    private static final int OFFSET_DELTA = 16;
    private static final int SECOND = 20;

    private final IdPages memory;
    private final List<Generation> generations = new ArrayList<>(0);
    private int pages;

    IdTable(IdPages memory) {
        this.memory = memory;
    }

    boolean isEmpty() {
        return generations.isEmpty();
    }

    MessageId.@Nullable Holder find(MessageId id, long firstLiveSecond) {
        for (int i = generations.size() - 1; i >= 0; i--) {
            MessageId.Holder found = generations.get(i).find(id, firstLiveSecond);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /**
     * Makes room for the IDs of a batch, and returns whether there is enough.
     *
     * @param renewBefore a generation that began before this second is replaced if possible, so that it can expire
     */
    boolean reserve(int count, long baseOffset, long renewBefore, boolean forNewLeader) {
        Generation last = isEmpty() ? null : generations.get(generations.size() - 1);
        boolean fits = last != null && last.fits(count, baseOffset);
        if (last != null && fits && last.firstSecond >= renewBefore) {
            return true;
        }
        long held = generations.stream().mapToLong(generation -> generation.ids).sum();
        int wanted = Math.max(
                (count + PAGE_IDS - 1) / PAGE_IDS, (int) Math.min(held / 2 / PAGE_IDS + 1, memory.stepPages()));
        ByteBuffer[] taken = memory.take(wanted, pages, forNewLeader);
        if (taken != null) {
            generations.add(new Generation(taken, baseOffset));
            pages += wanted;
        }
        return fits || taken != null;
    }

    /** After {@link #reserve}. */
    void add(MessageId id, int checksum, long offset, long second) {
        generations.get(generations.size() - 1).add(id, checksum, offset, second);
    }

    void expire(long firstLiveSecond) {
        for (Iterator<Generation> all = generations.iterator(); all.hasNext(); ) {
            Generation generation = all.next();
            if (generation.lastSecond < firstLiveSecond) {
                all.remove();
                pages -= generation.pages.length;
                memory.release(generation.pages, pages);
            }
        }
    }

    void clear() {
        expire(Long.MAX_VALUE);
    }

    void truncateTo(long endOffset) {
        generations.forEach(generation -> generation.truncateTo(endOffset));
    }

    /** Open addressing with linear probing. An ID that is stored again after it has expired takes a further slot. */
    private static final class Generation {
        /** In place of the offset of an ID whose record was truncated. */
        private static final int TRUNCATED = -1;

        final ByteBuffer[] pages;
        private final int slots;

        /** A few bits of each slot's ID, or 0 for a free slot. A search for a new ID then rarely leaves the processor's cache. */
        private final byte[] tags;

        private final long baseOffset;
        private long endOffset;
        int ids;
        long firstSecond = Long.MAX_VALUE;
        long lastSecond = -1;

        Generation(ByteBuffer[] pages, long baseOffset) {
            this.pages = pages;
            this.slots = pages.length * IdPages.PAGE_SLOTS;
            this.tags = new byte[slots];
            this.baseOffset = baseOffset;
        }

        boolean fits(int count, long offset) {
            return ids + count <= pages.length * PAGE_IDS
                    && offset >= baseOffset
                    && offset + count - baseOffset < Integer.MAX_VALUE;
        }

        MessageId.@Nullable Holder find(MessageId id, long firstLiveSecond) {
            byte tag = tag(id);
            for (int slot = home(id); tags[slot] != 0; slot = after(slot)) {
                if (tags[slot] != tag) {
                    continue;
                }
                ByteBuffer page = page(slot);
                int at = position(slot);
                if (page.getLong(at) == id.high()
                        && page.getInt(at + LOW) == id.low()
                        && page.getInt(at + OFFSET_DELTA) != TRUNCATED
                        && Integer.toUnsignedLong(page.getInt(at + SECOND)) >= firstLiveSecond) {
                    return new MessageId.Holder(
                            baseOffset + page.getInt(at + OFFSET_DELTA), page.getInt(at + CHECKSUM));
                }
            }
            return null;
        }

        void add(MessageId id, int checksum, long offset, long second) {
            int slot = home(id);
            while (tags[slot] != 0) {
                slot = after(slot);
            }
            tags[slot] = tag(id);
            int at = position(slot);
            page(slot)
                    .putLong(at, id.high())
                    .putInt(at + LOW, id.low())
                    .putInt(at + CHECKSUM, checksum)
                    .putInt(at + OFFSET_DELTA, (int) (offset - baseOffset))
                    .putInt(at + SECOND, (int) second);
            ids++;
            endOffset = offset + 1;
            firstSecond = Math.min(firstSecond, second);
            lastSecond = Math.max(lastSecond, second);
        }

        void truncateTo(long end) {
            for (int slot = 0; endOffset > end && slot < slots; slot++) {
                if (baseOffset + page(slot).getInt(position(slot) + OFFSET_DELTA) >= end) {
                    page(slot).putInt(position(slot) + OFFSET_DELTA, TRUNCATED);
                }
            }
            endOffset = Math.min(endOffset, end);
        }

        private static byte tag(MessageId id) {
            return (byte) (id.low() | 1);
        }

        private int home(MessageId id) {
            return (int) (((id.high() >>> Integer.SIZE) * slots) >>> Integer.SIZE);
        }

        private int after(int slot) {
            return slot + 1 == slots ? 0 : slot + 1;
        }

        private ByteBuffer page(int slot) {
            return pages[slot / IdPages.PAGE_SLOTS];
        }

        private static int position(int slot) {
            return slot % IdPages.PAGE_SLOTS * IdPages.SLOT_BYTES;
        }
    }
}
