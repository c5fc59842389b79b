package io.lograft.features.queues.window;

import io.lograft.proto.group.v1.SharePage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished records that wait outside a window, in pages of a few bytes a record. A write of the window carries the pages that have changed,
 * so a stored record is always either in the window or in a page. Not thread-safe.
 */
public final class ParkedRecords {
    private static final int PAGE_RECORDS_MAX = 256;
    private static final int PAGE_OVERHEAD_BYTES = 320;

    /** No further page changes until these are stored, which bounds the size of a write. */
    private static final int UNSTORED_PAGES_MAX = 48;

    /** The pages that one {@link #take} may look at before it lets other work on the loop run. */
    private static final int LOOKS_MAX = 4_096;

    private static final int LOOKS_PER_DECODING = 16;

    /** No record of the page can return before {@code dueMs}, unless {@link #wake} is called. */
    private record Page(SharePage stored, long dueMs) {
        long id() {
            return stored.getId();
        }
    }

    private final NavigableMap<Long, Page> byId = new TreeMap<>();
    private final NavigableSet<Page> byDue =
            new TreeSet<>(Comparator.comparingLong(Page::dueMs).thenComparingLong(Page::id));
    private final KeyIndex keys = new KeyIndex();

    /** The IDs of the pages that have changed since the last write began. */
    private final Set<Long> changed = new TreeSet<>();

    /** The IDs of the pages in writes that are not known to be committed. */
    private final Set<Long> unconfirmed = new TreeSet<>();

    /** The IDs of stored pages beyond the log's end, whose deletion is in no write yet. */
    private final ArrayDeque<Long> truncated = new ArrayDeque<>(0);

    private long pageBytes;
    private long endPosition;
    private long logStartOffset;
    private int looks;

    /** Takes over a stored page. */
    public void load(SharePage page) {
        put(new Page(page, page.getFirstDueMs()));
        for (Slot slot : StoredPages.decode(page)) {
            index(slot);
            endPosition = Math.max(endPosition, slot.place.end());
        }
    }

    /** Beyond the batches of all loaded records. */
    long endPosition() {
        return endPosition;
    }

    /** Drops the records from this offset on. */
    void truncate(long endOffset) {
        while (!byId.isEmpty() && byId.lastEntry().getValue().stored().getLastOffset() >= endOffset) {
            Page page = byId.lastEntry().getValue();
            List<Slot> kept = StoredPages.decode(page.stored());
            while (!kept.isEmpty() && kept.get(kept.size() - 1).offset >= endOffset) {
                unindex(kept.remove(kept.size() - 1));
            }
            remove(page);
            if (kept.isEmpty()) {
                truncated.add(page.id());
            } else {
                write(page.id(), kept, 0);
            }
        }
    }

    /** Whether the window's end must stay where it is, because that keeps the next leader from loading truncated pages. */
    boolean isTruncating() {
        return !truncated.isEmpty();
    }

    /** What it takes in memory. */
    public long bytes() {
        return pageBytes + keys.bytes();
    }

    /** {@link Long#MAX_VALUE} if there is no record. */
    long firstOffset() {
        return byId.isEmpty()
                ? Long.MAX_VALUE
                : byId.firstEntry().getValue().stored().getFirstOffset();
    }

    boolean contains(long offset) {
        Page page = pageOf(offset);
        return page != null
                && offset <= page.stored().getLastOffset()
                && StoredPages.decode(page.stored()).stream().anyMatch(slot -> slot.offset == offset);
    }

    /** Whether a record with this key has a lower offset. */
    boolean hasBefore(long key, long offset) {
        return key != 0 && keys.firstOffset(key) < offset;
    }

    // -- parking and returning

    /** Whether the next write has room for another page. */
    boolean mayChange() {
        return !isTruncating() && changed.size() + unconfirmed.size() < UNSTORED_PAGES_MAX;
    }

    /** Copies the first of the slots, which are in order, and returns how many. Those lose their keys unless {@code ordered}. */
    int add(List<Slot> slots, boolean ordered, long nowMs) {
        int added = 0;
        while (added < slots.size() && mayChange()) {
            long offset = slots.get(added).offset;
            Page page = pageOf(offset);
            Long nextId = byId.higherKey(offset);
            List<Slot> content = new ArrayList<>();
            while (added < slots.size()
                    && content.size() < PAGE_RECORDS_MAX
                    && (nextId == null || slots.get(added).offset < nextId)) {
                Slot slot = slots.get(added++);
                slot.key = ordered ? slot.key : 0;
                index(slot);
                content.add(slot);
            }
            if (page == null
                    || (page.stored().getCount() > PAGE_RECORDS_MAX / 2
                            && offset > page.stored().getLastOffset())) {
                write(offset, content, nowMs);
            } else {
                content.addAll(StoredPages.decode(page.stored()));
                content.sort(Comparator.comparingLong(slot -> slot.offset));
                remove(page);
                write(page.id(), content, nowMs);
            }
        }
        return added;
    }

    /** When {@link #take} has something to do, at the earliest. */
    long nextDueMs() {
        return byDue.isEmpty()
                ? Long.MAX_VALUE
                : hasDeleted() ? 0 : byDue.first().dueMs();
    }

    /** Removes records that retention has deleted, and due ones that pass {@code isFirstOfKey}. One that fails it is tried again after {@link #wake}. */
    List<Slot> take(int recordsMax, long nowMs, Predicate<Slot> isFirstOfKey) {
        List<Slot> taken = new ArrayList<>();
        looks = 0;
        while (taken.size() < recordsMax && looks < LOOKS_MAX && mayChange() && nextDueMs() <= nowMs) {
            Page page = hasDeleted() ? byId.firstEntry().getValue() : byDue.first();
            looks += LOOKS_PER_DECODING;
            List<Slot> due = new ArrayList<>();
            List<Slot> kept = new ArrayList<>();
            long dueMs = Long.MAX_VALUE;
            for (Slot slot : StoredPages.decode(page.stored())) {
                boolean first = isFirstOfKey.test(slot);
                boolean returns = (first && slot.dueMs <= nowMs) || slot.offset < logStartOffset;
                if (returns && taken.size() + due.size() < recordsMax) {
                    due.add(slot);
                } else {
                    kept.add(slot);
                    dueMs = first ? Math.min(dueMs, slot.dueMs) : dueMs;
                }
            }
            remove(page);
            if (due.isEmpty()) {
                put(new Page(page.stored(), dueMs));
            } else {
                shrink(page.id(), kept, nowMs);
                due.forEach(this::unindex);
                taken.addAll(due);
            }
        }
        return taken;
    }

    /** A record of this key in the window is finished. */
    void wake(long key) {
        long offset = key == 0 ? Long.MAX_VALUE : keys.firstOffset(key);
        if (offset != Long.MAX_VALUE) {
            wake(Objects.requireNonNull(pageOf(offset)));
        }
    }

    void wakeAll() {
        List.copyOf(byId.values()).forEach(this::wake);
    }

    private void wake(Page page) {
        remove(page);
        put(new Page(page.stored(), page.stored().getFirstDueMs()));
    }

    void onLogStart(long offset) {
        logStartOffset = Math.max(logStartOffset, offset);
    }

    long logStartOffset() {
        return logStartOffset;
    }

    private boolean hasDeleted() {
        return firstOffset() < logStartOffset;
    }

    // -- pages

    private @Nullable Page pageOf(long offset) {
        Map.Entry<Long, Page> entry = byId.floorEntry(offset);
        return entry == null ? null : entry.getValue();
    }

    /** Stores what is left of a removed page. A small rest joins the page before it, so that few records do not keep many pages. */
    private void shrink(long id, List<Slot> kept, long nowMs) {
        changed.add(id);
        Page before = pageOf(id);
        if (kept.isEmpty() || before == null || before.stored().getCount() + kept.size() > PAGE_RECORDS_MAX / 2) {
            write(id, kept, nowMs);
            return;
        }
        List<Slot> joined = StoredPages.decode(before.stored());
        joined.addAll(kept);
        remove(before);
        write(before.id(), joined, nowMs);
    }

    private void write(long id, List<Slot> slots, long nowMs) {
        // A page that overflows by little is halved, since the next record may go into it too.
        int size = slots.size() > PAGE_RECORDS_MAX ? (slots.size() + 1) / 2 : PAGE_RECORDS_MAX;
        for (int from = 0; from < slots.size(); from += size) {
            SharePage page = StoredPages.encode(
                    from == 0 ? id : slots.get(from).offset,
                    slots.subList(from, Math.min(slots.size(), from + size)),
                    nowMs);
            put(new Page(page, page.getFirstDueMs()));
            changed.add(page.getId());
        }
    }

    private void put(Page page) {
        byId.put(page.id(), page);
        byDue.add(page);
        pageBytes += PAGE_OVERHEAD_BYTES + page.stored().getSerializedSize();
    }

    private void remove(Page page) {
        byId.remove(page.id());
        byDue.remove(page);
        pageBytes -= PAGE_OVERHEAD_BYTES + page.stored().getSerializedSize();
    }

    private void index(Slot slot) {
        if (slot.key != 0) {
            keys.add(slot.key, slot.offset);
        }
    }

    private void unindex(Slot slot) {
        if (slot.key != 0) {
            keys.remove(slot.key, slot.offset, () -> search(slot.key, slot.offset));
        }
    }

    /** The offset of the key's first record, which is not below this one; {@link Long#MAX_VALUE} if the pages have none. */
    private long search(long key, long fromOffset) {
        Long fromId = byId.floorKey(fromOffset);
        for (Page page :
                byId.tailMap(fromId == null ? fromOffset : fromId, true).values()) {
            looks++;
            long offset = StoredPages.firstOffsetOf(page.stored(), key);
            if (offset >= 0) {
                return offset;
            }
        }
        return Long.MAX_VALUE;
    }

    // -- storing

    /** Whether further changes will soon have to wait for a write. */
    public boolean needsWrite() {
        return isTruncating() || changed.size() >= UNSTORED_PAGES_MAX / 2;
    }

    /** The pages for a write that begins now. They include those of failed writes. */
    public List<SharePage> store() {
        while (isTruncating() && unconfirmed.size() < UNSTORED_PAGES_MAX) {
            unconfirmed.add(truncated.remove());
        }
        unconfirmed.addAll(changed);
        changed.clear();
        return unconfirmed.stream()
                .map(id -> {
                    Page page = byId.get(id);
                    return page == null ? SharePage.newBuilder().setId(id).build() : page.stored();
                })
                .toList();
    }

    /** The last write is committed. */
    public void onStored() {
        unconfirmed.clear();
    }
}
