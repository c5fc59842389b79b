package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code ./lograft} builds, in a source tree whose Maven only records its arguments and writes empty files. */
final class SourceTreeLauncherIT {
    private static final String DISTRIBUTION = "-B -DskipTests -Pnode -T1C -pl deploy -am package";
    private static final String SQL = "-B -DskipTests -Pprebuilt,service -pl sql -am package";

    private static final String CREATE_TREE = """
        mkdir -p "$tree"/{maven,server/src/main,sql/src/main,deploy/src/build,deploy/src/main/dist/bin}
        for file in lograft LICENSE deploy/src/build/{version.sh,find-maven} deploy/src/main/dist/bin/find-java.sh; do cp $file "$tree/$file"; done
        cd "$tree"
        printf '<project>\\n  <version>9.9</version>\\n</project>\\n' >pom.xml
        cat >maven/mvn <<'END'
        #!/bin/bash
        [ "$*" != --version ] || exec echo "Apache Maven ${MAVEN_VERSION:-3.8.7}"
        echo "$*" >>builds
        built=deploy/target/lograft-9.9
        [[ $* != *sql* ]] || { mkdir -p sql/target/service/lib && touch sql/target/service/lib/sql.jar; }
        [[ $* = *deploy* ]] || exit 0
        mkdir -p $built/bin $built/lib
        [[ $* != *sql* ]] || mkdir -p $built/services/sql/lib
        printf '#!/bin/sh\\necho "ran $*"\\n' >$built/bin/lograft
        printf '#!/bin/sh\\necho made >>archives\\n' >$built/bin/class-archive
        chmod +x $built/bin/*
        END
        chmod +x maven/mvn
        """;

    /** A file's time may be coarser than these steps, so the last build is dated back before a source changes. */
    private static final String FUNCTIONS = """
        cd "$tree"
        PATH=$PWD/maven:$PATH
        built=$(pwd -P)/deploy/target/lograft-9.9
        change() { find . -exec touch -t 202001010000 {} + && touch "$1/src/main"; }
        while_running_from() { bash -c '"${@:3}"; exit' java -cp "$1/*" "${@:2}"; }
        """;

    private Shell shell;
    private Path tree;

    @BeforeEach
    void buildTheDistribution(@TempDir Path directory) throws IOException, InterruptedException {
        shell = new Shell(directory);
        tree = directory.resolve("source tree");
        shell.bash("tree='" + tree + "'\n" + CREATE_TREE).expect(0);
        assertEquals("ran up\n", run("./lograft up").out());
    }

    @ParameterizedTest
    @CsvSource({"3.6.3, true", "3.8.6, true", "3.8.7, false", "3.9.11, false", "3.10.0, false", "4.0.0, false"})
    void theWrapperReplacesAMavenThatIsTooOld(String version, boolean wrapper)
            throws IOException, InterruptedException {
        run("cp maven/mvn mvnw; change server; MAVEN_VERSION=" + version + " ./lograft up 2>said");
        String said = Files.readString(tree.resolve("said"));
        assertTrue(said.contains(wrapper ? "/mvnw (once" : " with mvn (once"), said);
    }

    @Test
    void aServiceIsBuiltAloneWhenACommandFirstNeedsIt() throws IOException, InterruptedException {
        run("./lograft topic list; ./lograft connect list; ./lograft sql --help; ./lograft sql --url host:1");
        assertEquals(List.of(DISTRIBUTION), builds());

        assertEquals(
                "ran sql\n",
                run("while_running_from \"$built/lib\" ./lograft sql").out());
        run("./lograft up --with sql");

        assertEquals(List.of(DISTRIBUTION, SQL), builds());
        assertTrue(Files.exists(tree.resolve("deploy/target/lograft-9.9/services/sql/lib/sql.jar")));
    }

    @Test
    void aDistributionIsRebuiltOnlyWhenNoProcessUsesIt() throws IOException, InterruptedException {
        Result down = run("change server; while_running_from \"$built/lib\" ./lograft down");
        assertEquals("ran down\n", down.out());
        assertTrue(down.err().contains("stop them (./lograft down)"), down::err);
        assertEquals(List.of(DISTRIBUTION), builds());

        run("./lograft up");
        assertEquals(List.of(DISTRIBUTION, DISTRIBUTION), builds());
    }

    @Test
    void theClassArchiveIsMadeOnceAndNotForTheDemo() throws IOException, InterruptedException {
        run("rm -r deploy/target archives; ./lograft demo; ./lograft topic list; ./lograft up --help");
        assertFalse(Files.exists(tree.resolve("archives")));

        run("./lograft up; ./lograft up");
        assertEquals(List.of("made"), Files.readAllLines(tree.resolve("archives")));
    }

    @Test
    void anInterruptedClassArchiveEndsTheCommandAndIsMadeLater() throws IOException, InterruptedException {
        String stopped = run("""
            rm "$built/lib/classes.tried" archives
            cp "$built/bin/class-archive" whole
            printf '#!/bin/sh\\nexit 130\\n' >"$built/bin/class-archive"
            ./lograft up || echo "status $?"
            cat whole >"$built/bin/class-archive"
            """).out();
        assertEquals("status 130\n", stopped);

        run("./lograft up");
        assertEquals(List.of("made"), Files.readAllLines(tree.resolve("archives")));
    }

    @Test
    void servicesAreBuiltBeforeTheDistributionThatCopiesThem() throws IOException, InterruptedException {
        run("change server; ./lograft up --with sql");
        assertEquals(List.of(DISTRIBUTION, "-B -DskipTests -Pnode -T1 -pl deploy,sql -am package"), builds());
    }

    @Test
    void aRunningServiceKeepsItsFiles() throws IOException, InterruptedException {
        run("./lograft sql; change sql; while_running_from \"$built/services/sql/lib\" ./lograft sql");
        assertEquals(List.of(DISTRIBUTION, SQL), builds());

        run("./lograft sql");
        assertEquals(List.of(DISTRIBUTION, SQL, SQL), builds());

        run("change server; while_running_from \"$built/services/sql/lib\" ./lograft sql");
        assertEquals(List.of(DISTRIBUTION, SQL, SQL), builds());
    }

    private Result run(String script) throws IOException, InterruptedException {
        return shell.bash("tree='" + tree + "'\n" + FUNCTIONS + script).expect(0);
    }

    private List<String> builds() throws IOException {
        return Files.readAllLines(tree.resolve("builds"));
    }
}
