package io.lograft.cli.sql;

import io.lograft.service.command.CommandFailure;
import io.lograft.service.sql.SqlClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** The interactive shell. */
record SqlShell(SqlClient client, boolean json) {
    private static final String HELP = """
        End a statement with a semicolon. Tab completes, Ctrl-C cancels a query, and exit or Ctrl-D leaves.
          SHOW TOPICS;                          DESCRIBE topic;
          SELECT * FROM topic LIMIT 10;         SELECT * FROM topic EMIT CHANGES;
          CREATE TABLE counts AS SELECT ...;    SHOW QUERIES;
        See docs/sql/reference.md for all statements.""";

    private static final class HistoryWithoutSecrets extends DefaultHistory {
        private static final Pattern SECRET = Pattern.compile("(?i)password|secret|jaas");

        @Override
        public void add(Instant time, String input) {
            if (!SECRET.matcher(input).find()) {
                super.add(time, input);
            }
        }
    }

    void run() throws IOException, CommandFailure {
        client.rows("");
        try (Terminal terminal =
                TerminalBuilder.builder().name("lograft").system(true).build()) {
            LineReader reader = LineReaderBuilder.builder()
                    .appName("lograft")
                    .terminal(terminal)
                    .parser(new InputParser())
                    .completer(new SqlCompleter(client))
                    .variable(
                            LineReader.HISTORY_FILE,
                            Path.of(System.getProperty("user.home"), ".lograft", "sql-history"))
                    .history(new HistoryWithoutSecrets())
                    .variable(LineReader.SECONDARY_PROMPT_PATTERN, "%P ")
                    .option(LineReader.Option.HISTORY_IGNORE_SPACE, true)
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                    .option(LineReader.Option.CASE_INSENSITIVE, true)
                    .build();
            System.err.println("Connected to " + client + ". Type help for examples.");
            for (String input = next(reader); !InputParser.isExit(input); input = next(reader)) {
                if (InputParser.isHelp(input)) {
                    System.err.println(HELP);
                } else if (!input.isBlank()) {
                    execute(input, terminal);
                }
            }
        }
    }

    private static String next(LineReader reader) {
        try {
            return reader.readLine("sql> ");
        } catch (UserInterruptException abandoned) {
            return "";
        } catch (EndOfFileException left) {
            return "exit";
        }
    }

    private void execute(String input, Terminal terminal) {
        ResultPrinter printer = new ResultPrinter(json);
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        terminal.handle(Terminal.Signal.INT, signal -> {
            printer.cancel();
            interrupted.complete(true);
        });
        // Reading cannot be interrupted. After Ctrl-C the thread prints nothing, and disconnects at the server's next
        // line.
        Thread request = new Thread(() -> {
            try {
                new Scripts(client::run, printer).run(input, "");
            } catch (CommandFailure failed) {
                printer.error(String.valueOf(failed.getMessage()));
            } finally {
                interrupted.complete(false);
            }
        });
        request.setDaemon(true);
        request.start();
        if (interrupted.join()) {
            System.err.println("\ncancelled; a statement other than a query may still take effect");
        }
    }
}
