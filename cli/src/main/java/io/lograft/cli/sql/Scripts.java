package io.lograft.cli.sql;

import io.lograft.base.text.Values;
import io.lograft.cli.common.InputFile;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.sql.SqlClient;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends a script to the server, and in the place of each RUN SCRIPT the file that it names. */
record Scripts(Server server, SqlClient.Listener listener) {
    private static final int NESTING_MAX = 10;
    private static final String BLANK = "(?:\\s++|--[^\\n]*+|/\\*.*?\\*/)*+";
    private static final Pattern SEMICOLON_OR_QUOTED =
            Pattern.compile("(?s);|\\z|--[^\\n]*+|/\\*.*?(?:\\*/|\\z)|'[^']*+'?|\"[^\"]*+\"?|`[^`]*+`?");
    private static final Pattern RUN_SCRIPT =
            Pattern.compile("(?is)" + BLANK + "RUN\\s+SCRIPT\\s*'((?:[^']++|'')*+)'" + BLANK);

    /** {@link SqlClient#run}. */
    interface Server {
        Optional<SqlClient.Failure> run(String script, SqlClient.Listener listener) throws CommandFailure;
    }

    /** @param origin the script's file for errors, or empty */
    void run(String script, String origin) throws CommandFailure {
        run(script, origin, 0);
    }

    private void run(String script, String origin, int nesting) throws CommandFailure {
        int sent = 0;
        int start = 0;
        for (Matcher end = SEMICOLON_OR_QUOTED.matcher(script); end.find(); ) {
            if (!end.group().matches(";?")) {
                continue;
            }
            Matcher statement = RUN_SCRIPT.matcher(script).region(start, end.start());
            if (statement.matches()) {
                send(script, sent, start, origin);
                include(statement.group(1).replace("''", "'"), nesting + 1);
                sent = end.end();
            }
            start = end.end();
        }
        send(script, sent, script.length(), origin);
    }

    private void include(String file, int nesting) throws CommandFailure {
        if (nesting > NESTING_MAX) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "RUN SCRIPT is nested more than " + NESTING_MAX + " deep at " + Values.shown(file)
                            + "; check that no file runs itself");
        }
        try {
            if (!listener.isCancelled()) {
                run(InputFile.read(Path.of(file)).text(), file + ", ", nesting);
            }
        } catch (IOException | InvalidPathException unreadable) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "RUN SCRIPT cannot read " + Values.shown(file) + ": "
                            + (unreadable instanceof NoSuchFileException
                                    ? "no such file in the client's working directory"
                                    : unreadable.getMessage()));
        }
    }

    /** Blanks stand for the earlier text, so that an error has its line and column in the whole script. */
    private void send(String script, int from, int to, String origin) throws CommandFailure {
        if (listener.isCancelled()
                || (to - from < script.length() && script.substring(from, to).isBlank())) {
            return;
        }
        Optional<SqlClient.Failure> failure =
                server.run(script.substring(0, from).replaceAll("[^\\n]", " ") + script.substring(from, to), listener);
        if (failure.isPresent()) {
            throw new CommandFailure(failure.get().exitCode(), origin + ResultPrinter.describe(failure.get(), script));
        }
    }
}
