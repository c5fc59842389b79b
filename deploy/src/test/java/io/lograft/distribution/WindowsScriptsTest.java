package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lograft.base.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The scripts of familiar names and the source tree's launcher under Wine's {@code cmd}, with a stand-in for {@code
 * bin/lograft.bat}, which itself needs a {@code findstr} that this Wine does not have.
 */
@Tag("integration")
@Tag("long")
final class WindowsScriptsTest {
    private static final Path WINE = Path.of("/usr/lib/wine/wine64");
    private static final Path BIN = Path.of("src/main/dist/bin");
    private static final String ARGUMENTS = "--topic \"two words\" --config a=b";
    private static final int LIMIT_S = 120;

    @TempDir
    private Path directory;

    @BeforeEach
    void requireWine() {
        if (!"required".equals(System.getenv("LOGRAFT_EXAMPLES"))) {
            assumeTrue(Files.isExecutable(WINE), "wine64 is not on this machine");
        }
    }

    @Test
    void argumentsArriveAndTheExitCodeComesBack() throws IOException, InterruptedException {
        Path bin = Files.createDirectories(directory.resolve("Program Files (x86)/bin"));
        Files.createDirectory(bin.resolve("windows"));
        Files.writeString(bin.resolve("lograft.bat"), "@echo off\r\necho %*\r\nexit /b 7\r\n");
        StringBuilder driver = new StringBuilder("@echo off\r\n");
        List<String> expected = new ArrayList<>();
        for (Path script : ScriptsTest.windowsScripts()) {
            String name = script.getFileName().toString();
            if (name.startsWith("lograft-")) {
                Files.copy(script, bin.resolve("windows").resolve(name));
                driver.append("cmd /c windows\\").append(name).append(' ').append(ARGUMENTS);
                driver.append("\r\necho %errorlevel%\r\n");
                String unix = Files.readString(BIN.resolve(name.replace(".bat", ".sh")));
                expected.add(ScriptsTest.started(unix) + " " + ARGUMENTS);
                expected.add("7");
            }
        }
        Files.writeString(bin.resolve("all.bat"), driver);
        assertEquals(expected, run(bin));
    }

    @Test
    void theSourceTreesLauncherBuildsOnlyWhatIsMissing() throws IOException, InterruptedException {
        Path tree = Files.createDirectories(directory.resolve("Program Files (x86)/source"));
        for (String file : List.of("lograft.bat", "pom.xml", "LICENSE")) {
            Files.copy(Path.of("..", file), tree.resolve(file));
        }
        String built = "deploy/target/lograft-" + Version.current();
        Files.createDirectories(tree.resolve(built + "/bin"));
        Files.writeString(tree.resolve(built + "/bin/lograft.bat"), "@echo off\r\necho ran %*\r\nexit /b 7\r\n");
        String maven = """
            @echo off
            echo %* >>builds
            if "%~7"=="connect" exit /b 1
            if "%~6"=="deploy" echo built >ARCHIVE
            if "%~7"=="sql" mkdir sql\\target\\service\\lib
            if "%~7"=="sql" echo built >sql\\target\\service\\lib\\sql.jar
            exit /b 0
            """.replace("ARCHIVE", built.replace('/', '\\') + ".built");
        Files.writeString(tree.resolve("mvnw.cmd"), maven.replace("\n", "\r\n"));
        StringBuilder driver = new StringBuilder("@echo off\r\n");
        List<String> expected = new ArrayList<>();
        for (String command : List.of("up", "connect list", "sql --url host:1", "sql", "up --with sql", "migrate")) {
            driver.append("cmd /c lograft.bat ").append(command).append("\r\necho %errorlevel%\r\n");
            expected.addAll(command.equals("migrate") ? List.of("1") : List.of("ran " + command, "7"));
        }
        Files.writeString(tree.resolve("all.bat"), driver);

        assertEquals(expected, run(tree));
        assertEquals(
                List.of(
                        "-B -q -DskipTests -Pnode -pl \"deploy\" -am package",
                        "-B -q -DskipTests -Pprebuilt -Pservice -pl sql -am package",
                        "-B -q -DskipTests -Pprebuilt -Pservice -pl connect -am package"),
                Files.readAllLines(tree.resolve("builds")).stream()
                        .map(String::strip)
                        .toList());
        assertTrue(Files.exists(tree.resolve(built + "/services/sql/lib/sql.jar")));
        assertTrue(Files.exists(tree.resolve(built + "/services/sql/LICENSE")));
    }

    private List<String> run(Path bin) throws IOException, InterruptedException {
        Path out = directory.resolve("out");
        // Without Wine's preloader, a randomly placed heap can cover an address that Wine needs, and that process does
        // not start.
        start(bin, out, "setarch", "--addr-no-randomize", WINE.toString(), "cmd", "/c", "all.bat");
        // It would stay for some seconds.
        start(bin, directory.resolve("end"), WINE.resolveSibling("wineserver").toString(), "-k", "-w");
        return Files.readString(out, StandardCharsets.ISO_8859_1)
                .lines()
                .map(String::strip)
                .toList();
    }

    private void start(Path bin, Path out, String... command) throws IOException, InterruptedException {
        ProcessBuilder wine = new ProcessBuilder(command)
                .directory(bin.toFile())
                .redirectOutput(out.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        // Not in the temporary directory: it has links to the user's files, and is made only once.
        wine.environment()
                .put("WINEPREFIX", Path.of("target/wine").toAbsolutePath().toString());
        wine.environment().put("WINEDEBUG", "-all");
        // Without these two it would look for what shows web pages and runs .NET, and offer to download them.
        wine.environment().put("WINEDLLOVERRIDES", "mscoree,mshtml=");
        assertTrue(wine.start().waitFor(LIMIT_S, TimeUnit.SECONDS), () -> String.join(" ", command) + " ends in time");
    }
}
