package io.lograft.cli.schema;

import io.lograft.base.text.Values;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** One version of a subject. */
final class VersionOption {
    @Option(names = "--version", paramLabel = "N", description = "Only this version: a number, or latest.")
    private @Nullable String text;

    /** -1 for the latest, and 0 if none is given. */
    int number() throws CommandFailure {
        if (text == null) {
            return 0;
        }
        if (!text.matches("(?i)latest|[1-9][0-9]{0,8}")) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--version is " + Values.shown(text) + "; give a number from 1, or latest");
        }
        return text.equalsIgnoreCase("latest") ? -1 : Integer.parseInt(text);
    }
}
