package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.compat.service.Workspace;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The SQL server over many queries, and over a change of servers. {@code -Dlograft.queries=500} runs the soak's size. */
@Tag("long")
final class SqlEnduranceIT {
    private static final int QUERIES = Integer.getInteger("lograft.queries", 20);
    private static final double METASPACE_GROWTH_BYTES_MAX = 4 << 20;

    private SqlCluster cluster;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new SqlCluster(directory);
        cluster.workspace.run("./lograft up --with sql");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void droppedQueriesLeaveNothingBehind() throws Exception {
        QueryCycles cycles = new QueryCycles(cluster);
        int warmUp = QUERIES * 2 / 5;
        cycles.run(3);
        // Flink's caches of generated classes fill up first.
        cycles.assertFlat(warmUp - 3);
        double before = cycles.metaspaceBytes();
        cycles.assertFlat(QUERIES - warmUp);
        double grown = cycles.metaspaceBytes() - before;
        assertTrue(grown < METASPACE_GROWTH_BYTES_MAX, "the metaspace has grown by " + grown + " bytes");
    }

    @Test
    void aSecondServerWaitsForAFrozenOne() throws Exception {
        try (CountingLoad load = new CountingLoad(cluster)) {
            load.awaitProgress();
            long first = cluster.server.process().orElseThrow().pid();
            cluster.workspace.run("kill -STOP " + first);
            Workspace.Running second =
                    cluster.workspace.start("exec ./lograft sql server --set state.dir=second --set port="
                            + (cluster.local.basePort() + 17) + " --set checkpoint.dir="
                            + cluster.server.directory().resolve("state/checkpoints"));
            eventually()
                    .until(() -> second.output().matches("(?s).*(waiting for the previous SQL server|listens on).*"));
            assertFalse(second.output().contains("listens on"), second.output());

            cluster.workspace.run("kill -CONT " + first);
            eventually().until(() -> cluster.server.process().isEmpty());
            load.awaitProgress();

            // Starts the first server again, which takes over from a running one.
            cluster.workspace.run("./lograft sql -e 'SHOW QUERIES'");
            assertTrue(second.expect(1).output().contains("another SQL server has taken over"), second.output());
            load.awaitProgress();
            load.assertExact();
        }
    }
}
