package io.lograft.service.connect;

import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The operations that need the libraries of the {@code connect} module. The launcher selects its class path for them. */
public interface ConnectRuntime {
    /** Runs a worker until the process is stopped. The settings override Lograft's defaults. */
    void runWorker(Map<String, String> settings) throws IOException;

    /** Refuses invalid settings of a worker. Opens no port and no connection, and reads no certificate. */
    void validateWorker(Map<String, String> settings) throws CommandFailure;

    /** Installs a plugin from a short name, Maven coordinates or a file, and returns its directory. */
    Path installPlugin(String source, Path pluginDirectory, Terminal terminal) throws IOException;

    Migration openMigration(Migration.Options options, ConnectClient worker) throws IOException;
}
