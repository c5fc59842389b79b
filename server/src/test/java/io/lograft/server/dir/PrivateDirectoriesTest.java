package io.lograft.server.dir;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.real.RealDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
class PrivateDirectoriesTest {
    @ParameterizedTest
    @CsvSource({
        "lost+found, rwxr-xr-x, rwx------",
        "lograft.cookie, rwxr-xr-x, rwx------",
        "quorum.identity, rwxrwxr-x, rwx------",
        "lograft.cookie, rwxr-x---, rwxr-x---",
        "notes.txt, rwxr-xr-x, rwxr-xr-x"
    })
    void aNodesOwnDirectoryIsClosedToOtherUsers(String entry, String before, String after, @TempDir Path directory)
            throws Exception {
        Files.createFile(directory.resolve(entry));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(before));
        DirectoryLock.take(new RealDisk(), directory).close();
        assertEquals(after, PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)));
    }
}
