package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the command starts: from the archive, and on machines that lack something. */
final class LauncherIT {
    @TempDir
    private Path directory;

    @Test
    void theArchiveIsUnpackedAndRuns() throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        Path home = shell.launcher().getParent().getParent();
        Result version = shell.bash("cd " + directory + "; tar xf " + home + ".tar.gz; " + home.getFileName()
                        + "/bin/lograft --version")
                .expect(0);
        assertEquals(
                home.getFileName().toString().replace('-', ' '), version.out().strip());
    }

    @Test
    void aSymbolicLinkToTheCommandWorks() throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        shell.bash("ln -s " + shell.launcher() + " " + directory + "/lograft; " + directory + "/lograft --version; rm "
                        + directory + "/lograft")
                .expect(0);
    }

    @Test
    void aMissingJavaIsToldInOneLine() throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        Path tools = Files.createDirectories(directory.resolve("tools"));
        Result told = shell.bash("""
                        unset JAVA_HOME
                        for tool in bash dirname readlink sed; do ln -s "$(command -v $tool)" %1$s/; done
                        status=0
                        PATH=%1$s /usr/bin/env bash "$LOGRAFT" --version || status=$?
                        rm -r %1$s
                        exit $status
                        """.formatted(tools)).expect(1);
        assertEquals(1, told.err().lines().count(), told::toString);
        assertTrue(told.err().contains("no Java found on the PATH"), told::toString);
    }

    @Test
    void aJavaThatIsTooOldIsToldInOneLine() throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        Path old = Files.createDirectories(directory.resolve("old").resolve("bin"));
        Files.createFile(
                old.resolve("java"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
        Files.writeString(old.getParent().resolve("release"), "JAVA_VERSION=\"1.8.0_392\"\n");
        Result told = shell.bash("JAVA_HOME=" + old.getParent() + " \"$LOGRAFT\" --version")
                .expect(1);
        assertEquals(1, told.err().lines().count(), told::toString);
        assertTrue(told.err().contains("1.8.0_392"), told::toString);
    }

    @Test
    void theExitCodeIsTheCommandsOwn() throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        shell.lograft("no-such-command").expect(2);
    }

    @ParameterizedTest
    @CsvSource({
        "'', -XX:MaxRAM=128g -XX:+AlwaysActAsServerClassMachine, MaxHeapSize=8589934592, +UseG1GC",
        "'', -XX:MaxRAM=1g -XX:+NeverActAsServerClassMachine, MaxHeapSize=322122547, +UseSerialGC",
        "'', -XX:MaxRAM=32g -XX:MaxRAMPercentage=50 -XX:+UseParallelGC, MaxHeapSize=17179869184, +UseParallelGC",
        "small, -XX:MaxRAM=128g, MaxHeapSize=268435456, +UseSerialGC",
        "small, -Xmx64m -XX:+UseG1GC, MaxHeapSize=67108864, +UseG1GC"
    })
    void aNodeIsSizedForItsMachineUnlessTheUserDecides(String size, String options, String heap, String collector)
            throws IOException, InterruptedException {
        Result flags = new Shell(directory)
                .bash("lograft_size=" + size + " LOGRAFT_JVM_OPTS='" + options
                        + " -XX:+PrintCommandLineFlags -version' \"$LOGRAFT\" server")
                .expect(0);

        assertTrue(flags.out().contains(heap) && flags.out().contains(collector), flags::toString);
    }

    @Test
    void aCacheLargerThanTheHeapIsRefusedByDoctorAndServer() throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        Path file = Files.writeString(directory.resolve("node.properties"), "tail.cache.bytes=16GiB\n");

        Result doctor = shell.lograft("doctor", "--config", file.toString()).expect(1);
        Result server = shell.lograft("server", "--config", file.toString()).expect(2);

        assertTrue(doctor.out().contains("with tail.cache.bytes=16GiB, the memory pools need"), doctor::toString);
        assertTrue(server.err().contains("with tail.cache.bytes=16GiB, the memory pools need"), server::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LANG=C", "LC_ALL=POSIX", "LANG=xx_XX.UTF-8"})
    void argumentsAndPathsAreUtf8WithoutALocale(String locale) throws IOException, InterruptedException {
        Shell shell = new Shell(directory);

        shell.bash("""
        cd %s
        name=$(printf 'donn\\303\\251es')
        trap 'rm -r "$name"' EXIT
        mkdir "$name"
        cp -r %2$s/bin "$name"
        ln -s %2$s/lib "$name/lib"
        unset LANG LC_ALL LC_CTYPE
        said=$(%3$s "$name/bin/lograft" "x$name" 2>&1 || true)
        echo "$said"
        [[ $said = *"x$name"* ]]
        """.formatted(directory, shell.launcher().getParent().getParent(), locale))
                .expect(0);
    }
}
