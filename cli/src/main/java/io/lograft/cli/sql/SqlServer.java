package io.lograft.cli.sql;

import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.InputFile;
import io.lograft.cli.common.Launcher;
import io.lograft.cli.local.LocalService;
import io.lograft.cli.local.Service;
import io.lograft.service.command.ExitCode;
import io.lograft.service.sql.SqlRuntime;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft sql server}. */
@Command(
        name = "server",
        description = {
            "Run the SQL server in the foreground.",
            "It embeds Apache Flink unless flink.url is set. Flags override the configuration file; see docs/sql/server.md."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft sql server",
            "  lograft sql server --config sql.properties",
            "  lograft sql server --set flink.url=http://flink:8081 --set checkpoint.dir=/mnt/shared/checkpoints"
        })
public final class SqlServer implements Callable<Integer> {
    static final int DEFAULT_PORT = 8088;

    @Mixin
    private ConnectionOptions cluster;

    @Option(names = "--config", paramLabel = "FILE", description = "The server's settings, as properties.")
    private @Nullable Path file;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Serve the HTTP API on this port, on loopback unless bind.address is set. Default: the local "
                    + "cluster's base port + 5, or " + DEFAULT_PORT + " for another cluster.")
    private @Nullable Integer port;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Override a setting.")
    private Map<String, String> overrides = new TreeMap<>();

    @Option(names = "--dry-run", description = "Validate the settings and exit.")
    private boolean dryRun;

    @Override
    public Integer call() throws Exception {
        Map<String, String> settings = file == null ? new TreeMap<>() : InputFile.properties(InputFile.read(file));
        settings.putAll(overrides);
        cluster.applyTo(settings, "kafka.");
        if (port != null) {
            settings.put("port", port.toString());
        }
        Optional<LocalService> local = LocalService.of(Service.SQL, settings);
        local.ifPresent(service -> service.addCertificate(settings));
        defaults(local).forEach(settings::putIfAbsent);
        SqlRuntime runtime = Launcher.load(Service.SQL, SqlRuntime.class);
        if (dryRun) {
            runtime.validate(settings);
            System.out.println("the settings are valid");
        } else {
            runtime.runServer(settings);
        }
        return ExitCode.DONE;
    }

    /** For the local cluster, those of its own service, so that {@code lograft sql} finds the server and its queries. */
    private static Map<String, String> defaults(Optional<LocalService> local) {
        if (local.isEmpty()) {
            return Map.of(
                    "port", Integer.toString(DEFAULT_PORT),
                    "state.dir",
                            Path.of(System.getProperty("user.home"), ".lograft", "sql")
                                    .toString());
        }
        LocalService service = local.get();
        return Map.of(
                "port", Integer.toString(service.address().port()),
                "state.dir", service.directory().resolve("state").toString(),
                "connect.url", new LocalService(service.cluster(), Service.CONNECT).url());
    }
}
