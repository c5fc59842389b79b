package io.lograft.compat.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A private server from Debian's PostgreSQL package. It sets the workspace's PG variables. */
public final class Postgres implements AutoCloseable {
    public static final String PASSWORD = "hunter2";

    /** PostgreSQL refuses to run as root. */
    private static final String PRELUDE = """
        bin=$(ls -d /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
        as=; [ "$EUID" != 0 ] || { as='setpriv --reuid postgres --regid postgres --clear-groups'; chown postgres "$PGDATA"; }
        cd "$PGDATA"
        """;

    private final Workspace workspace;

    public Postgres(Workspace workspace, Path data, int port) throws IOException, InterruptedException {
        assertTrue(Files.isDirectory(Path.of("/usr/lib/postgresql")), "install Debian's package postgresql");
        this.workspace = workspace;
        workspace.export(Map.of(
                "PGDATA",
                data.toString(),
                "PGHOST",
                "127.0.0.1",
                "PGPORT",
                Integer.toString(port),
                "PGUSER",
                "postgres",
                "PGPASSWORD",
                PASSWORD));
        workspace.run(PRELUDE + """
        $as $bin/initdb --no-sync --no-locale -E UTF8 -A trust -U postgres
        $as $bin/pg_ctl start -l log -o "-h $PGHOST -k $PGDATA -c wal_level=logical -c fsync=off"
        """);
    }

    public String query(String database, String sql) throws IOException, InterruptedException {
        return Files.readString(workspace
                        .run("psql -At -d " + database + " -c '" + sql + "'")
                        .out())
                .strip();
    }

    @Override
    public void close() throws IOException {
        try {
            workspace.run(PRELUDE + "$as $bin/pg_ctl stop -m immediate");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopping PostgreSQL");
        }
    }
}
