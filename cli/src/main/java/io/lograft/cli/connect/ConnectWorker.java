package io.lograft.cli.connect;

import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.InputFile;
import io.lograft.cli.common.Launcher;
import io.lograft.cli.local.LocalService;
import io.lograft.cli.local.Service;
import io.lograft.service.access.ServiceTls;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.connect.ConnectRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft connect worker}. */
@Command(
        name = "worker",
        description = {
            "Run a Kafka Connect worker in the foreground.",
            "Workers with the same group ID share the tasks. Flags override the configuration file."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft connect worker",
            "  lograft connect worker --port 8084",
            "  lograft connect worker --config connect-distributed.properties"
        })
public final class ConnectWorker implements Callable<Integer> {
    @Mixin
    private ConnectionOptions cluster;

    @Mixin
    private PluginDirectoryOption plugins;

    @Spec
    private CommandSpec spec;

    @Option(names = "--config", paramLabel = "FILE", description = "Kafka Connect worker properties.")
    private @Nullable Path file;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Serve the REST API on this loopback port. Default: the setting listeners, or "
                    + WorkerUrl.DEFAULT_PORT + ".")
    private @Nullable Integer port;

    @Option(names = "--group-id", paramLabel = "ID", description = "The workers' group. Default: lograft-connect.")
    private @Nullable String group;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Set a worker property.")
    private Map<String, String> overrides = new TreeMap<>();

    @Option(
            names = "--dry-run",
            description = "Validate the settings and exit, without reading tls.certificate or contacting the cluster.")
    private boolean dryRun;

    @Override
    public Integer call() throws IOException, CommandFailure {
        if (port != null && (port < 0 || port > 65_535)) {
            throw new ParameterException(spec.commandLine(), "--port must be within 0..65535, got " + port);
        }
        Map<String, String> settings = file == null ? new TreeMap<>() : InputFile.properties(InputFile.read(file));
        settings.putAll(overrides);
        cluster.applyTo(settings, "");
        LocalService.of(Service.CONNECT, settings).ifPresent(local -> local.addCertificate(settings));
        if (port != null || !settings.containsKey("listeners")) {
            String scheme = settings.containsKey(ServiceTls.CERTIFICATE) ? "https" : "http";
            settings.put("listeners", scheme + "://127.0.0.1:" + (port == null ? WorkerUrl.DEFAULT_PORT : port));
        }
        if (group != null) {
            settings.put("group.id", group);
        }
        if (Files.isDirectory(plugins.directory())) {
            settings.merge(
                    "plugin.path",
                    plugins.directory().toString(),
                    (own, installed) -> own.isBlank() ? installed : own + "," + installed);
        }
        ConnectRuntime runtime = Launcher.load(Service.CONNECT, ConnectRuntime.class);
        if (dryRun) {
            runtime.validateWorker(settings);
            System.out.println("the settings are valid");
        } else {
            runtime.runWorker(settings);
        }
        return ExitCode.DONE;
    }
}
