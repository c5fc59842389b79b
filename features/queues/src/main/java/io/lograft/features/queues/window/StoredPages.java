package io.lograft.features.queues.window;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.lograft.proto.group.v1.SharePage;
import io.lograft.proto.group.v1.SharePageRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/** Writes and reads the pages of parked records. Pure. */
final class StoredPages {
    private StoredPages() {}

    /** The slots are in order, and there is at least one. */
    static SharePage encode(long id, List<Slot> slots, long nowMs) {
        SharePageRecords.Builder records = SharePageRecords.newBuilder();
        ByteBuffer keys = ByteBuffer.allocate(Long.BYTES * slots.size());
        LongSummaryStatistics due = new LongSummaryStatistics();
        boolean keyed = false;
        int failing = 0;
        Slot before = new Slot(0);
        for (Slot slot : slots) {
            records.addOffsetSteps(slot.offset - before.offset)
                    .addDueSteps(slot.dueMs - before.dueMs)
                    .addAttempts(4 * slot.deliveries + (slot.delayChosen ? 2 : 0) + (slot.suspect ? 1 : 0))
                    .addPositionSteps(slot.place.position() - before.place.position())
                    .addSizeSteps(slot.place.bytes() - before.place.bytes());
            keys.putLong(slot.key);
            keyed |= slot.key != 0;
            due.accept(slot.dueMs);
            failing += StoredWindows.isFailing(slot.deliveries, slot.delayChosen ? 0 : slot.dueMs, nowMs) ? 1 : 0;
            before = slot;
        }
        return SharePage.newBuilder()
                .setId(id)
                .setCount(slots.size())
                .setFirstOffset(slots.get(0).offset)
                .setLastOffset(before.offset)
                .setFirstDueMs(due.getMin())
                .setLastDueMs(due.getMax())
                .setFailing(failing)
                .setRecords(records.build().toByteString())
                .setKeys(keyed ? ByteString.copyFrom(keys.array()) : ByteString.EMPTY)
                .build();
    }

    static List<Slot> decode(SharePage page) {
        SharePageRecords records;
        try {
            records = SharePageRecords.parseFrom(page.getRecords());
        } catch (InvalidProtocolBufferException foreign) {
            throw new IllegalStateException("a share group's page cannot be read", foreign);
        }
        ByteBuffer keys = page.getKeys().asReadOnlyByteBuffer();
        List<Slot> slots = new ArrayList<>(page.getCount());
        Slot before = new Slot(0);
        for (int i = 0; i < page.getCount(); i++) {
            Slot slot = new Slot(before.offset + records.getOffsetSteps(i));
            slot.dueMs = before.dueMs + records.getDueSteps(i);
            slot.deliveries = (short) (records.getAttempts(i) / 4);
            slot.delayChosen = (records.getAttempts(i) & 2) != 0;
            slot.suspect = records.getAttempts(i) % 2 == 1;
            slot.place = new Slot.Place(
                    before.place.position() + records.getPositionSteps(i),
                    before.place.bytes() + records.getSizeSteps(i));
            slot.key = keys.hasRemaining() ? keys.getLong() : 0;
            slots.add(slot);
            before = slot;
        }
        return slots;
    }

    /** The offset of the page's first record with this key; -1 if it has none. */
    static long firstOffsetOf(SharePage page, long key) {
        ByteBuffer keys = page.getKeys().asReadOnlyByteBuffer();
        for (int i = 0; keys.hasRemaining(); i++) {
            if (keys.getLong() == key) {
                return decode(page).get(i).offset;
            }
        }
        return -1;
    }

    /** The number of records from this offset on whose delay ends after this time. Most pages need not be decoded for it. */
    static int countAfter(SharePage page, long fromOffset, long timeMs) {
        if (page.getLastOffset() < fromOffset || page.getLastDueMs() <= timeMs) {
            return 0;
        }
        return page.getFirstOffset() >= fromOffset && page.getFirstDueMs() > timeMs
                ? page.getCount()
                : (int) decode(page).stream()
                        .filter(slot -> slot.offset >= fromOffset && slot.dueMs > timeMs)
                        .count();
    }
}
