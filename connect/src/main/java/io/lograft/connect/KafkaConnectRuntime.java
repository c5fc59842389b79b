package io.lograft.connect;

import io.lograft.connect.migrate.KafkaMigration;
import io.lograft.connect.plugin.PluginInstaller;
import io.lograft.connect.worker.Worker;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.Terminal;
import io.lograft.service.connect.ConnectClient;
import io.lograft.service.connect.ConnectRuntime;
import io.lograft.service.connect.Migration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The command line's entry to this module. */
public final class KafkaConnectRuntime implements ConnectRuntime {
    @Override
    public void runWorker(Map<String, String> settings) throws IOException {
        Worker.run(settings);
    }

    @Override
    public void validateWorker(Map<String, String> settings) throws CommandFailure {
        Worker.validate(settings);
    }

    @Override
    public Path installPlugin(String source, Path pluginDirectory, Terminal terminal) throws IOException {
        return new PluginInstaller(pluginDirectory, terminal).install(source);
    }

    @Override
    public Migration openMigration(Migration.Options options, ConnectClient worker) throws IOException {
        return KafkaMigration.open(options, worker);
    }
}
