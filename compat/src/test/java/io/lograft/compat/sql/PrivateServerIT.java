package io.lograft.compat.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.service.command.CommandFailure;
import io.lograft.service.sql.SqlClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The SQL server that {@code lograft sql} starts without being asked to. */
@Tag("long")
final class PrivateServerIT {
    @Test
    void itServesOnlyItsOwnerUntilItIsOpened(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (SqlCluster cluster = new SqlCluster(directory)) {
            cluster.workspace.run("./lograft up; ./lograft sql -e 'SHOW QUERIES'");
            String url = cluster.server.url();
            for (String strangers : List.of(url, url.replace("://", "://owner:guess@"))) {
                CommandFailure refused =
                        assertThrows(CommandFailure.class, () -> new SqlClient(strangers).rows("SHOW QUERIES"));
                assertTrue(refused.getMessage().contains("serves only the user who started it"), refused::getMessage);
            }
            assertEquals(
                    "rwx------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(cluster.server.directory())));

            cluster.workspace.run("./lograft up --with sql");
            assertEquals(List.of(), new SqlClient(url).rows("SHOW QUERIES"));
        }
    }
}
