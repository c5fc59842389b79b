package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A restore brings back the SQL catalog, but not the records that the queries' checkpoints include. */
@Tag("long")
@NullMarked
final class SqlRestoreIT {
    private static final String START_SQL = "./lograft sql -e 'SHOW QUERIES'";
    private static final String COUNT = "CREATE TABLE %s AS SELECT k, COUNT(*) AS n FROM clicks GROUP BY k;";
    private static final String EARLIEST = "SET 'auto.offset.reset' = 'earliest';";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void aRestoredQueryWaitsUntilItIsRecreatedOrToldToResume() throws Exception {
        String restore =
                "./lograft restore --from " + directory.resolve("old-store").toUri();
        try (SqlCluster old = plan("old")) {
            old.workspace.run("./lograft up; " + START_SQL);
            old.rows(EARLIEST
                    + "CREATE STREAM clicks (k INT) WITH (partitions=1); INSERT INTO clicks VALUES (1), (1), (1);"
                    + COUNT.formatted("recreated") + COUNT.formatted("resumed"));
            old.awaitTexts("SELECT n FROM resumed WHERE k = 1", "{'n':3}");
            old.server.stop();
            old.workspace.run("./lograft topic config set _lograft-sql-default remote.storage.enable=true");
            long stoppedMs = System.currentTimeMillis();
            eventually()
                    .until(() -> isSaved(
                            old.workspace
                                    .start(restore + " --dry-run --output json")
                                    .expect(1)
                                    .json(),
                            stoppedMs));
        }
        try (SqlCluster restored = plan("new")) {
            restored.workspace.run(
                    "./lograft up; " + restore + "; echo '{\"k\":1}' | ./lograft produce clicks; " + START_SQL);
            eventually().until(() -> !restored.queryOf("resumed").get("error").isNull());
            String error = error(restored);
            assertTrue(error.contains("its checkpoints are from cluster"), error);
            assertEquals("FAILED", restored.queryOf("resumed").get("state").asText());

            restored.rows(EARLIEST + "DROP TABLE recreated DELETE TOPIC;" + COUNT.formatted("recreated"));
            restored.awaitTexts("SELECT n FROM recreated WHERE k = 1", "{'n':1}");

            Files.delete(Path.of(error.replaceAll(".* delete file:(.*) to resume", "$1")));
            eventually().until(() -> error(restored).contains("went back"));
            assertTrue(error(restored).endsWith("from offset 3 to 1"), error(restored));
        }
    }

    private SqlCluster plan(String name) throws Exception {
        SqlCluster cluster = new SqlCluster(Files.createDirectory(directory.resolve(name)));
        cluster.configure("checkpoint.dir=" + directory.resolve("checkpoints") + "\n");
        cluster.configureNodes("remote.upload.interval.ms=2000\nremote.storage.url="
                + Files.createDirectory(directory.resolve(name + "-store")).toUri() + "\n");
        return cluster;
    }

    private static String error(SqlCluster cluster) throws Exception {
        return cluster.queryOf("resumed").get("error").asText();
    }

    private static boolean isSaved(JsonObject report, long atMs) {
        return report.getAsJsonArray("topics").asList().stream()
                .map(topic -> topic.getAsJsonObject().get("completeUntilMs"))
                .mapToLong(JsonElement::getAsLong)
                .anyMatch(untilMs -> untilMs > atMs);
    }
}
