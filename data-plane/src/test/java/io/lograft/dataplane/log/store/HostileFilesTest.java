package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Disk;
import io.lograft.base.LograftException;
import io.lograft.dataplane.inspect.LogDiff;
import io.lograft.dataplane.inspect.LogDump;
import io.lograft.dataplane.inspect.LogVerify;
import io.lograft.dataplane.log.checkpoint.CheckpointLog;
import io.lograft.dataplane.log.disk.FileFormat;
import io.lograft.dataplane.log.disk.PartitionDirectory;
import io.lograft.dataplane.log.segment.IndexFile;
import io.lograft.dataplane.log.segment.LogFiles;
import io.lograft.dataplane.log.segment.SegmentHeader;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.RecordBatch;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Files that were changed on purpose, with their checksums made right again: the tools say what they think of them, and
 * neither break off nor go on for ever. {@code -Dlograft.hostile.rounds=N} tries more.
 */
final class HostileFilesTest {
    private static final int ROUNDS = Integer.getInteger("lograft.hostile.rounds", 2_000);
    private static final int[] EXTREMES = {0, -1, 1, Integer.MAX_VALUE, Integer.MIN_VALUE, 0x00FFFFFF, 64 << 20};

    /** Where a frame of an index, or a group of a checkpoint, has its length, its checksum and what that covers. */
    private record Frame(int length, int crc, int covered, int header) {}

    private static final Frame INDEX_FRAME = new Frame(0, 4, 8, 8);
    private static final Frame CHECKPOINT_GROUP = new Frame(4, 8, 12, 20);
    private static final int CHECKPOINT_HEADER_BYTES = 32;

    private final Random random = new Random(5);

    /** What went wrong, by the place where it did. */
    private final Map<String, String> broken = new TreeMap<>();

    @Test
    void everyToolHasAnAnswerWhateverAFileSays() throws IOException {
        List<DirectoryImage> images = List.of(StoredLog.clean(), StoredLog.compacted());
        for (int round = 0; round < ROUNDS; round++) {
            DirectoryImage image = images.get(round % images.size());
            String name = image.names().get(random.nextInt(image.names().size()));
            Disk hostile = image.with(name, content -> changed(name, content)).fixture(1).disk;
            String what = "round " + round + ", " + name;
            answers(what, () -> new LogDump(hostile, deaf(LogDump.Content.class)).run(LogFixture.DIRECTORY));
            answers(what, () -> new LogVerify(hostile, deaf(LogVerify.Report.class)).run(LogFixture.DIRECTORY));
            Path partition = LogFixture.DIRECTORY.resolve(PartitionDirectory.name("events", LogFixture.ID));
            answers(what, () -> new LogDiff(hostile, deaf(LogDiff.Report.class)).run(partition, partition));
        }
        assertEquals(Map.of(), broken);
    }

    private void answers(String what, Executable tool) {
        try {
            tool.execute();
        } catch (IOException | LograftException answer) {
            // That is one, too.
        } catch (Throwable failure) {
            String places = Arrays.stream(failure.getStackTrace())
                    .filter(frame -> frame.getClassName().startsWith("io.lograft"))
                    .limit(3)
                    .toList()
                    .toString();
            broken.putIfAbsent(places, what + ": " + failure);
        }
    }

    private static <T> T deaf(Class<T> listener) {
        Object nobody = Proxy.newProxyInstance(
                listener.getClassLoader(), new Class<?>[] {listener}, (proxy, method, arguments) -> null);
        return listener.cast(nobody);
    }

    private byte[] changed(String name, byte[] original) {
        byte[] content = original;
        for (int i = 0; i <= random.nextInt(3); i++) {
            content = changedOnce(content);
        }
        if (random.nextInt(4) > 0) {
            mend(name, ByteBuffer.wrap(content));
        }
        return content;
    }

    private byte[] changedOnce(byte[] content) {
        if (content.length < Long.BYTES) {
            return content;
        }
        int at = random.nextInt(content.length - Integer.BYTES + 1);
        switch (random.nextInt(6)) {
            case 0 -> {
                return Arrays.copyOf(content, at);
            }
            case 1 -> {
                byte[] twice = Arrays.copyOf(content, content.length + at);
                System.arraycopy(content, 0, twice, content.length, at);
                return twice;
            }
            case 2 -> content[at] = (byte) random.nextInt();
            default -> ByteBuffer.wrap(content).putInt(at, EXTREMES[random.nextInt(EXTREMES.length)]);
        }
        return content;
    }

    /** Makes the checksums right, as far as the lengths let it. */
    private static void mend(String name, ByteBuffer content) {
        if (name.endsWith(LogFiles.LOG_SUFFIX)) {
            mendTrailing(content, SegmentHeader.BYTES);
            for (int at = SegmentHeader.BYTES; RecordBatch.isComplete(content, at); ) {
                int end = at + RecordBatch.sizeAt(content, at);
                int covered = at + BatchLayout.CRC + Integer.BYTES;
                content.putInt(at + BatchLayout.CRC, FileFormat.crc(content, covered, end));
                at = end;
            }
        } else if (name.endsWith(LogFiles.INDEX_SUFFIX)) {
            mendTrailing(content, IndexFile.HEADER_BYTES);
            mendFrames(content, IndexFile.HEADER_BYTES, INDEX_FRAME);
        } else if (name.equals(CheckpointLog.FILE)) {
            mendTrailing(content, CHECKPOINT_HEADER_BYTES);
            mendFrames(content, CHECKPOINT_HEADER_BYTES, CHECKPOINT_GROUP);
        } else {
            mendTrailing(content, content.limit());
        }
    }

    private static void mendTrailing(ByteBuffer content, int end) {
        int crc = end - Integer.BYTES;
        if (crc >= 0 && end <= content.limit()) {
            content.putInt(crc, FileFormat.crc(content, 0, crc));
        }
    }

    private static void mendFrames(ByteBuffer content, int from, Frame frame) {
        int at = from;
        while (at + frame.header() <= content.limit()) {
            long end = at + frame.header() + (long) content.getInt(at + frame.length());
            if (end < at + frame.header() || end > content.limit()) {
                return;
            }
            content.putInt(at + frame.crc(), FileFormat.crc(content, at + frame.covered(), (int) end));
            at = (int) end;
        }
    }
}
