package io.lograft.cli.output;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class RecordOutputTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final RecordOutput out = new RecordOutput(bytes);

    @Test
    void recordsGoOutWithTheNextFlush() {
        write(out, 0, '\r', 0xff, '\n');
        assertEquals(0, bytes.size());
        assertTrue(out.isDirty());
        out.flush();
        assertArrayEquals(new byte[] {0, '\r', (byte) 0xff, '\n'}, bytes.toByteArray());
        assertFalse(out.isDirty());
    }

    @Test
    void afterTheEndNothingIsTaken() {
        write(out, 'a');
        out.end();
        write(out, 'b');
        out.flush();
        assertArrayEquals(new byte[] {'a'}, bytes.toByteArray());
        assertTrue(out.isClosed());
    }

    @Test
    void aReaderThatLeftIsNoticedAndNoFailure() {
        RecordOutput broken = new RecordOutput(new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                throw new IOException("Broken pipe");
            }
        });
        write(broken, 'a');
        assertFalse(broken.isClosed());
        broken.flush();
        assertTrue(broken.isClosed());
        assertFalse(broken.isDirty());
        broken.checkWritten();
    }

    @Test
    void aFailedWriteLeavesNoPartOfARecordInTheFile(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("backup"), new byte[] {'0'});
        try (OutputStream roomForThree = new FileOutputStream(file.toFile(), true) {
            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                int room = 3 - (int) getChannel().size();
                super.write(bytes, from, Math.min(room, length));
                if (length > room) {
                    throw new IOException("No space left on device");
                }
            }
        }) {
            RecordOutput backup = new RecordOutput(roomForThree);
            write(backup, 'a');
            backup.sync();
            write(backup, 'b', 'c');
            backup.sync();
            assertArrayEquals(new byte[] {'0', 'a'}, Files.readAllBytes(file));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFullDiskIsAFailure() throws IOException {
        try (OutputStream disk = new FileOutputStream("/dev/full")) {
            RecordOutput full = new RecordOutput(disk);
            write(full, 'a');
            full.sync();
            assertTrue(full.isClosed());
            assertThrows(UncheckedIOException.class, full::checkWritten);
        }
    }

    private static void write(RecordOutput to, int... bytes) {
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        for (int value : bytes) {
            record.write(value);
        }
        to.write(record);
    }
}
