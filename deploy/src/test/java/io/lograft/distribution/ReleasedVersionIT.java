package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The released version's data opens whole, its client works, and a rollback is possible. */
final class ReleasedVersionIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String WRITE = """
        for topic in plain gzip trimmed; do $cli topic create $topic --partitions 1 --config segment.bytes=1048576; done
        $cli topic create keyed --partitions 3 --config cleanup.policy=compact
        seq -f '%0500g' 5000 | $cli produce plain
        seq 100 | $cli produce gzip --compression gzip
        seq 300 | sed 's/.*/&:&/' | $cli produce keyed --key-separator : --compression zstd --header h=v
        seq 10 | $cli produce trimmed
        $cli topic delete-records trimmed --partition 0 --before-offset 8
        $cli consume gzip --group g --from-beginning --max-messages 40
        """;
    private static final String READ = """
        for topic in %s; do $cli consume $topic --from-beginning --exit-at-end --format json-each-row | sort; done
        """;

    @TempDir
    private Path directory;

    @Test
    void anUpgradeAndARollbackLoseNothing() throws IOException, InterruptedException {
        String released = System.getenv("LOGRAFT_RELEASED");
        assumeTrue(released != null, "set LOGRAFT_RELEASED to the output of torture/release 5837bb7");
        Shell shell = new Shell(directory);
        String old = "cli='" + released + "/bin/lograft'\n";
        String current = "cli=$LOGRAFT\n";
        String readAll = READ.formatted("plain gzip keyed trimmed");
        try {
            shell.bash(old + "$cli up --base-port " + FreePorts.base(3) + "\n" + WRITE, LIMIT)
                    .expect(0);
            String written = output(shell, old + readAll + "$cli down >&2");
            assertEquals(5_000 + 100 + 300 + 2, written.lines().count());

            assertEquals(written, output(shell, current + "$cli up >&2\n" + readAll));
            assertEquals(written, output(shell, old + readAll));
            assertEquals("41\n", output(shell, old + "$cli consume gzip --group g --max-messages 1"));

            String extended = output(
                    shell, old + "seq -f '%0500g' 5000 | $cli produce plain\n" + current + readAll + "$cli down >&2");
            assertEquals(10_000 + 100 + 300 + 2, extended.lines().count());
            assertEquals(extended, output(shell, old + "$cli up >&2\n" + readAll));

            // Last, because the released version cannot read its own checkpoint once that names this topic.
            output(shell, old + "$cli topic create ..x; echo dots | $cli produce ..x; $cli down");
            assertEquals(extended, output(shell, current + "$cli up >&2\n" + readAll));
            assertEquals("dots\n", output(shell, current + "$cli consume ..x --from-beginning --exit-at-end"));
            assertEquals("", output(shell, "grep -r --include=node.log LOSSY ~/.lograft || true"));

            String setting = "$cli topic config set plain message.timestamp.type=LogAppendTime\n";
            assertTrue(shell.bash(current + setting).expect(1).err().contains("lograft feature upgrade"));
            String transaction = current + "$cli transaction describe nobody";
            assertTrue(shell.bash(transaction).expect(1).err().contains("transactions need feature level 6"));
            output(shell, current + "$cli feature upgrade\n" + setting);
            assertTrue(shell.bash(transaction).expect(5).err().contains("nobody"));
            assertEquals(extended, output(shell, old + readAll));
        } finally {
            shell.wipe(shell.home().resolve(".lograft/local"));
        }
    }

    private static String output(Shell shell, String script) throws IOException, InterruptedException {
        return shell.bash(script, LIMIT).expect(0).out();
    }
}
