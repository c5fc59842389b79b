package io.lograft.dataplane.log.producer;

import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.dataplane.log.disk.FileFormat;
import io.lograft.dataplane.log.transaction.TransactionIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** The state of a log's producers at one offset, as a file. */
public final class ProducerSnapshot {
    private static final int HEADER_BYTES = FileFormat.PREAMBLE_BYTES + Long.BYTES + 1 + Integer.BYTES;
    private static final int ENTRY_BYTES = 3 * Long.BYTES + Short.BYTES + Integer.BYTES + 1;
    private static final int BATCH_BYTES = 2 * Integer.BYTES + Long.BYTES;
    private static final int RANGE_BYTES = 3 * Long.BYTES;
    private static final int TRANSACTION_BYTES_MAX = 64 << 20;

    /** Only for a log with message IDs, which need feature level 10. */
    private static final int VERSION_WITH_IDS = 2;

    /** As many producers as a table holds, each with all its batches. */
    public static final int MAX_BYTES = HEADER_BYTES
            + TRANSACTION_BYTES_MAX
            + IdSpans.BYTES_MAX
            + ProducerTable.MAX_PRODUCERS * (ENTRY_BYTES + ProducerEntry.BATCHES * BATCH_BYTES)
            + EvictedProducers.RANGES_MAX * RANGE_BYTES
            + Integer.BYTES;

    private ProducerSnapshot() {}

    public static ByteBuffer encode(ProducerTable producers, long offset) {
        List<ProducerEntry> entries = producers.all();
        // Read after the entries, so that a producer evicted in between is in both lists and not in neither.
        List<EvictedProducers.Range> evicted = producers.evictedRanges();
        int bytes = HEADER_BYTES + evicted.size() * RANGE_BYTES + Integer.BYTES;
        for (ProducerEntry entry : entries) {
            bytes += ENTRY_BYTES + entry.batches() * BATCH_BYTES;
        }
        // A log without transactions keeps the format that lower feature levels read.
        TransactionIndex transactions = producers.transactions();
        IdSpans ids = producers.idSpans();
        int version = ids.isEmpty() ? 1 : VERSION_WITH_IDS;
        ByteBuffer target = ByteBuffer.allocate(bytes + transactions.encodedBytes() + ids.encodedBytes());
        if (transactions.isEmpty()) {
            FileFormat.putPreamble(target, FileFormat.PRODUCERS_MAGIC, version);
        } else {
            FileFormat.putPreamble(target, FileFormat.TRANSACTIONAL_PRODUCERS_MAGIC, version);
            transactions.write(target);
        }
        if (!ids.isEmpty()) {
            ids.write(target);
        }
        target.putLong(offset).put((byte) (producers.isForgetful() ? 1 : 0)).putInt(entries.size());
        entries.forEach(entry -> put(target, entry));
        evicted.forEach(
                range -> target.putLong(range.first()).putLong(range.last()).putLong(range.lastSeenMs()));
        FileFormat.putCrc(target);
        return target.flip();
    }

    public static ProducerTable decode(ByteBuffer source, long offset, Path file) throws IOException {
        boolean transactional =
                source.remaining() >= Long.BYTES && source.getLong(0) == FileFormat.TRANSACTIONAL_PRODUCERS_MAGIC;
        long magic = transactional ? FileFormat.TRANSACTIONAL_PRODUCERS_MAGIC : FileFormat.PRODUCERS_MAGIC;
        int version = FileFormat.check(source, magic, VERSION_WITH_IDS, file);
        source.limit(source.limit() - Integer.BYTES);
        ProducerTable producers = new ProducerTable();
        if (transactional) {
            producers.transactions().read(source, file);
        }
        if (version == VERSION_WITH_IDS) {
            producers.idSpans().read(source, file);
        }
        FileFormat.need(source, Long.BYTES + 1 + Integer.BYTES, file);
        long takenAt = source.getLong();
        if (takenAt != offset) {
            throw new CorruptFileException(file, FileFormat.PREAMBLE_BYTES, "it was taken at offset " + takenAt);
        }

        if (source.get() != 0) {
            producers.markForgetful();
        }
        int count = source.getInt();
        for (int i = 0; i < count; i++) {
            producers.insert(get(source, file));
        }
        while (source.remaining() >= RANGE_BYTES) {
            producers.noteEvicted(new EvictedProducers.Range(source.getLong(), source.getLong(), source.getLong()));
        }
        return producers;
    }

    static void put(ByteBuffer target, ProducerEntry entry) {
        target.putLong(entry.producerId)
                .putShort(entry.epoch)
                .putLong(entry.lastSeenMs)
                .putLong(entry.transactionFirstOffset)
                .putInt(entry.transactionNumber)
                .put((byte) entry.batches());
        for (int i = 0; i < entry.batches(); i++) {
            target.putInt(entry.sequence(i)).putInt(entry.delta(i)).putLong(entry.offset(i));
        }
    }

    static ProducerEntry get(ByteBuffer source, Path file) throws IOException {
        if (source.remaining() < ENTRY_BYTES) {
            throw new CorruptFileException(file, source.position(), "it names more producers than it has");
        }
        ProducerEntry entry = new ProducerEntry(source.getLong(), source.getShort());
        entry.lastSeenMs = source.getLong();
        entry.transactionFirstOffset = source.getLong();
        entry.transactionNumber = source.getInt();
        int batches = source.get();
        if (batches < 0 || batches > ProducerEntry.BATCHES || source.remaining() < batches * BATCH_BYTES) {
            throw new CorruptFileException(file, source.position(), "a producer has " + batches + " batches");
        }
        for (int i = 0; i < batches; i++) {
            entry.add(source.getInt(), source.getInt(), source.getLong());
        }
        return entry;
    }
}
