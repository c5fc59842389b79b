package io.lograft.dataplane.log.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Disk;
import io.lograft.base.DiskFile;
import io.lograft.base.real.RealDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches and merges of key files agree with a list of their entries. */
class KeyFileTest {
    private final Disk disk = new RealDisk();
    private final Map<Long, List<Long>> model = new TreeMap<>();
    private final Random random = new Random(1);

    @TempDir
    private Path directory;

    @Test
    void aMergedFileFindsEveryKeyInBothDirections() throws IOException {
        List<KeyFile> files = new ArrayList<>();
        for (int count : new int[] {0, 1, 255, 60_000, 60_000, 60_000, 60_000, 60_000, 256}) {
            files.add(write(files.isEmpty() ? 0 : files.get(files.size() - 1).endOffset(), count));
        }
        long end = files.get(files.size() - 1).endOffset();
        KeyFileMerge merge =
                new KeyFileMerge(disk, files, new KeyFile(directory.resolve("merged.keys"), 0, 100, end, 0, true, 0));
        assertNull(merge.step(), "one step must not take all");
        KeyFile merged = merge.step();

        assertEquals(end - 100, merged.entries());
        assertTrue(KeyFile.list(disk, directory).contains(merged));
        try (KeyFileReader reader = new KeyFileReader(disk, merged)) {
            for (int key = 0; key < 3_000; key++) {
                long from = random.nextInt((int) end / 2);
                long to = from + random.nextInt((int) end);
                List<Long> expected = new ArrayList<>(model.getOrDefault(hash(key), List.of()).stream()
                        .filter(offset -> offset >= Math.max(100, from) && offset < to)
                        .toList());
                for (boolean descending : new boolean[] {false, true}) {
                    List<Long> found = new ArrayList<>();
                    reader.find(hash(key), from, to, descending, 5, found);
                    assertEquals(expected.subList(0, Math.min(5, expected.size())), found, "key " + key);
                    Collections.reverse(expected);
                }
            }
        }
    }

    @Test
    void aDamagedPageIsNeverTakenForAMissingKey() throws IOException {
        KeyFile file = write(0, 100);
        try (DiskFile open = disk.open(file.path(), false)) {
            open.write(ByteBuffer.allocate(8), KeyFile.positionOf(0));
        }
        try (KeyFileReader reader = new KeyFileReader(disk, file)) {
            assertThrows(
                    KeyFileReader.UnusableException.class,
                    () -> reader.find(hash(0), 0, 100, false, 1, new ArrayList<>()));
        }
    }

    @Test
    void aFileWithoutItsHeaderIsDeleted() throws IOException {
        new KeyFileWriter(disk, new KeyFile(directory.resolve("torn.keys"), 0, 0, 1, 0, true, 0))
                .step(false, () -> false);

        assertEquals(List.of(), KeyFile.list(disk, directory));
        assertEquals(List.of(), disk.list(directory));
    }

    @Test
    void theNumberOfFilesStaysLogarithmic() {
        List<KeyFile> files = new ArrayList<>();
        for (long offset = 0; offset < 4_096; offset++) {
            files.add(new KeyFile(directory, 0, offset, offset + 1, 0, true, 1_000));
            for (List<KeyFile> chosen = KeyFileMerge.choose(files);
                    !chosen.isEmpty();
                    chosen = KeyFileMerge.choose(files)) {
                int first = files.indexOf(chosen.get(0));
                files.removeAll(chosen);
                files.add(
                        first,
                        chosen.get(0)
                                .withEntries(chosen.stream()
                                        .mapToLong(KeyFile::entries)
                                        .sum()));
            }
            assertTrue(files.size() <= 24, files.size() + " files");
        }
    }

    /** Half of the records have the key 0. */
    private KeyFile write(long startOffset, int count) throws IOException {
        RecentKeys keys = new RecentKeys(startOffset);
        for (long offset = startOffset; offset < startOffset + count; offset++) {
            long hash = hash(random.nextBoolean() ? 0 : random.nextInt(50_000));
            keys.add(hash, offset);
            model.computeIfAbsent(hash, absent -> new ArrayList<>()).add(offset);
        }
        KeyFileWriter writer = new KeyFileWriter(
                disk,
                new KeyFile(
                        directory.resolve(startOffset + "-" + count + ".keys"),
                        0,
                        startOffset,
                        startOffset + count,
                        0,
                        true,
                        0));
        return writer.step(false, () -> {
            keys.writeTo(writer);
            return true;
        });
    }

    private static long hash(int key) {
        return RecentKeys.hash(ByteBuffer.allocate(Integer.BYTES).putInt(key).array());
    }
}
