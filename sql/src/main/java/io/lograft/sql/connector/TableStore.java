package io.lograft.sql.connector;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.runtime.typeutils.InternalSerializers;
import org.apache.flink.table.runtime.typeutils.RowDataSerializer;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.types.RowKind;
import org.apache.flink.util.FileUtils;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/**
 * Rows by key in a temporary RocksDB, which takes about 12 MiB of memory whatever the table's size. A stored key is the key columns'
 * serialized values, so the first columns' values are a prefix of it; a version's key is followed by its time. Thread-safe.
 */
final class TableStore implements AutoCloseable {
    private static final long BUFFER_BYTES = 4L << 20;

    private final List<RowData.FieldGetter> keyGetters;
    private final List<TypeSerializer<Object>> keySerializers;
    private final RowDataSerializer serializer;
    private final Path directory;
    private final LRUCache cache;
    private final Options options;
    private final WriteOptions unlogged;
    private final RocksDB db;
    private boolean closed;
    /** A stored row, and the key from which to continue after it. */
    static final class Entry {
        final RowData row;
        final byte[] next;

        Entry(RowData row, byte[] next) {
            this.row = row;
            this.next = next;
        }
    }

    TableStore(RowType type, int[] keyFields) throws IOException {
        keyGetters = IntStream.of(keyFields)
                .mapToObj(field -> RowData.createFieldGetter(type.getTypeAt(field), field))
                .toList();
        keySerializers = IntStream.of(keyFields)
                .mapToObj(field -> InternalSerializers.create(type.getTypeAt(field)))
                .toList();
        serializer = new RowDataSerializer(type);
        directory = Files.createTempDirectory("lograft-table-");
        NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
        cache = new LRUCache(BUFFER_BYTES);
        options = new Options()
                .setCreateIfMissing(true)
                .setWriteBufferSize(BUFFER_BYTES)
                .setMaxOpenFiles(64)
                .setAvoidFlushDuringShutdown(true)
                .setInfoLogLevel(InfoLogLevel.ERROR_LEVEL)
                .setTableFormatConfig(new BlockBasedTableConfig().setBlockCache(cache));
        unlogged = new WriteOptions().setDisableWAL(true);
        try {
            db = RocksDB.open(options, directory.resolve("db").toString());
        } catch (RocksDBException failure) {
            throw new IOException(failure);
        }
    }

    /** The stored form of the first key columns' values, none of them null. */
    synchronized byte[] key(List<?> values) throws IOException {
        DataOutputSerializer key = new DataOutputSerializer(32);
        for (int i = 0; i < values.size(); i++) {
            keySerializers.get(i).serialize(values.get(i), key);
        }
        return key.getCopyOfBuffer();
    }

    private byte[] key(RowData row) throws IOException {
        return key(keyGetters.stream().map(getter -> getter.getFieldOrNull(row)).toList());
    }

    /** Replaces or deletes the key's row. */
    synchronized void put(RowData row) throws IOException {
        write(key(row), row.getRowKind() == RowKind.DELETE ? null : row);
    }

    /** Replaces the key's current row, and adds it to the key's history. Deletions are stored as rows. */
    synchronized void putVersion(RowData row, long timeMs) throws IOException {
        byte[] key = key(row);
        // A derived table's deletion has the time of writing, which must not hide the rows that follow it.
        try (RocksIterator versions = iterator()) {
            for (versions.seekForPrev(version(key, Long.MAX_VALUE - 1));
                    isAt(versions, key)
                            && Arrays.compareUnsigned(versions.key(), version(key, timeMs)) > 0
                            && row(versions).getRowKind() == RowKind.DELETE;
                    versions.prev()) {
                write(versions.key(), null);
            }
        }
        write(version(key, Long.MAX_VALUE), row);
        write(version(key, timeMs), row);
    }

    /** Deletes the versions of the row's key that were replaced before the time. */
    synchronized void expire(RowData row, long timeMs) throws IOException {
        byte[] key = key(row);
        try (RocksIterator versions = iterator()) {
            versions.seekForPrev(version(key, timeMs));
            if (isAt(versions, key)) {
                for (versions.prev(); isAt(versions, key); versions.prev()) {
                    write(versions.key(), null);
                }
            }
        }
    }

    /** The version at the time. Null if the key had no row then. */
    synchronized @Nullable RowData version(List<?> keyValues, long timeMs) throws IOException {
        RowData row = versionAt(key(keyValues), timeMs);
        return row == null || row.getRowKind() == RowKind.DELETE ? null : row;
    }

    /** Whether the key has a row, but no version as early as the time. */
    synchronized boolean startsAfter(List<?> keyValues, long timeMs) throws IOException {
        return versionAt(key(keyValues), timeMs) == null && version(keyValues, Long.MAX_VALUE) != null;
    }

    private @Nullable RowData versionAt(byte[] key, long timeMs) throws IOException {
        try (RocksIterator versions = iterator()) {
            versions.seekForPrev(version(key, timeMs));
            return isAt(versions, key) ? row(versions) : null;
        }
    }

    /** The first row at or after {@code from} whose key has the prefix. */
    synchronized @Nullable Entry first(byte[] prefix, byte[] from) throws IOException {
        try (RocksIterator rows = iterator()) {
            rows.seek(from);
            if (!isAt(rows, prefix)) {
                return null;
            }
            byte[] key = rows.key();
            return new Entry(row(rows), Arrays.copyOf(key, key.length + 1));
        }
    }

    private static byte[] version(byte[] key, long timeMs) {
        return ByteBuffer.allocate(key.length + Long.BYTES)
                .put(key)
                .putLong(Math.max(0, timeMs))
                .array();
    }

    private static boolean isAt(RocksIterator iterator, byte[] prefix) throws IOException {
        if (!iterator.isValid()) {
            try {
                iterator.status();
            } catch (RocksDBException failure) {
                throw new IOException(failure);
            }
            return false;
        }
        byte[] key = iterator.key();
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    private RowData row(RocksIterator iterator) throws IOException {
        return serializer.deserialize(new DataInputDeserializer(iterator.value()));
    }

    private RocksIterator iterator() throws IOException {
        return open().newIterator();
    }

    private void write(byte[] key, @Nullable RowData row) throws IOException {
        try {
            if (row == null) {
                open().delete(unlogged, key);
                return;
            }
            DataOutputSerializer value = new DataOutputSerializer(128);
            serializer.serialize(row, value);
            open().put(unlogged, key, value.getCopyOfBuffer());
        } catch (RocksDBException failure) {
            throw new IOException(failure);
        }
    }

    /** Using a closed RocksDB would crash the process. */
    private RocksDB open() throws IOException {
        if (closed) {
            throw new IOException("the table was closed while it was read; run the query again");
        }
        return db;
    }

    @Override
    public synchronized void close() {
        closed = true;
        db.close();
        unlogged.close();
        options.close();
        cache.close();
        FileUtils.deleteDirectoryQuietly(directory.toFile());
    }
}
