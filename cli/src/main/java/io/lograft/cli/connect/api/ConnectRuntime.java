package io.lograft.cli.connect.api;

import io.lograft.cli.common.CommandFailure;
import io.lograft.cli.common.Launcher;
import io.lograft.cli.local.Service;
import io.lograft.cli.output.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.ServiceLoader;

/** The operations that need the libraries of the {@code connect} module. The launcher selects its class path for them. */
public interface ConnectRuntime {
    static ConnectRuntime load() throws IOException, CommandFailure {
        Service.CONNECT.requireIn(Launcher.home());
        return ServiceLoader.load(ConnectRuntime.class)
                .findFirst()
                .orElseThrow(() -> new IOException("services/connect/lib is not on the class path; use bin/lograft"));
    }

    /** Runs a worker until the process is stopped. The settings override Lograft's defaults. */
    void runWorker(Map<String, String> settings) throws IOException;

    /** Installs a plugin from a short name, Maven coordinates or a file, and returns its directory. */
    Path installPlugin(String source, Path pluginDirectory, Terminal terminal) throws IOException;

    Migration openMigration(Migration.Options options, ConnectClient worker) throws IOException;
}
