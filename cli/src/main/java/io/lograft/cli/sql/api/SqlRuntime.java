package io.lograft.cli.sql.api;

import io.lograft.cli.common.CommandFailure;
import io.lograft.cli.common.Launcher;
import io.lograft.cli.local.Service;
import java.io.IOException;
import java.util.Map;
import java.util.ServiceLoader;

/** What needs the libraries of the {@code sql} module. The launcher selects its class path. */
public interface SqlRuntime {
    static SqlRuntime load() throws IOException, CommandFailure {
        Service.SQL.requireIn(Launcher.home());
        return ServiceLoader.load(SqlRuntime.class)
                .findFirst()
                .orElseThrow(() -> new IOException("services/sql/lib is not on the class path; use bin/lograft"));
    }

    /** Runs a server until the process is stopped. */
    void runServer(Map<String, String> settings) throws Exception;
}
