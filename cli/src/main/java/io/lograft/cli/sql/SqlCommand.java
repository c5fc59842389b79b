package io.lograft.cli.sql;

import io.lograft.cli.common.InputFile;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.local.Service;
import io.lograft.cli.service.LoginOptions;
import io.lograft.security.ClientSecurity;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import io.lograft.service.sql.SqlClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft sql}. */
@Command(
        name = "sql",
        description = {
            "Query topics with SQL.",
            "Without -e or -f, reads statements from a pipe, or from a terminal with history and completion.",
            "Ctrl-C cancels a query. A script stops at its first error, and exits with status 1."
        },
        synopsisSubcommandLabel = "[COMMAND]",
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft sql",
            "  lograft sql -e \"SELECT COUNT(*) AS n FROM earthquakes\"",
            "  lograft sql -f pipeline.sql --output json"
        })
public final class SqlCommand implements Callable<Integer> {
    @Option(
            names = {"-e", "--execute"},
            paramLabel = "STATEMENTS",
            description = "Run these statements, after those of -f. May be repeated.")
    private List<String> statements = new ArrayList<>();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Run the statements in this file; - for standard input. May be repeated.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--url",
            paramLabel = "URL",
            defaultValue = "${env:LOGRAFT_SQL_URL}",
            description = "The SQL server. Default, in order: $LOGRAFT_SQL_URL, the local cluster's server, which is "
                    + "started if necessary, 127.0.0.1:" + SqlServer.DEFAULT_PORT + ".")
    private @Nullable String url;

    @Mixin
    private LoginOptions login;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException, CommandFailure {
        boolean interactive = statements.isEmpty() && files.isEmpty() && Terminal.isInputTyped();
        List<String> scripts = new ArrayList<>();
        for (Path file : statements.isEmpty() && files.isEmpty() && !interactive ? List.of(Path.of("-")) : files) {
            scripts.add(InputFile.read(file).text());
        }
        scripts.addAll(statements);
        ClientSecurity security = login.security(Service.SQL, url);
        SqlClient client = new SqlClient(url == null || url.isBlank() ? LocalServer.url() : url, security);
        if (interactive) {
            new SqlShell(client, output.json()).run();
            return ExitCode.DONE;
        }
        for (int i = 0; i < scripts.size(); i++) {
            ResultPrinter printer = new ResultPrinter(output.json());
            new Scripts(client::run, printer).run(scripts.get(i), i < files.size() ? files.get(i) + ", " : "");
            if (printer.isCancelled()) {
                break;
            }
        }
        return ExitCode.DONE;
    }
}
