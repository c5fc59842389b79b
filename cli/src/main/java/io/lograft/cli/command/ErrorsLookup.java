package io.lograft.cli.command;

import io.lograft.cli.common.CommandFailure;
import io.lograft.cli.common.ExitCode;
import io.lograft.cli.common.OutputOption;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft errors lookup}. */
@Command(
        name = "lookup",
        description = {
            "Explains error codes: what each means, whether a retry helps, and what to do.",
            "A code is the word in capitals at the end of a message, its number (the trailer lograft-error-code of gRPC),"
                    + " or what a command or a node exited with."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft errors lookup NOT_ENOUGH_REPLICAS",
            "  lograft errors lookup 70",
            "  lograft errors lookup disk_full --output json"
        })
final class ErrorsLookup implements Callable<Integer> {
    @Mixin
    private OutputOption output;

    @Parameters(
            arity = "1..*",
            paramLabel = "CODE",
            completionCandidates = Names.class,
            description = "Names or numbers.")
    private List<String> codes = new ArrayList<>();

    @Override
    public Integer call() throws IOException, CommandFailure {
        ErrorsReport found = ErrorsReport.of(codes);
        if (output.json()) {
            found.printJson(System.out);
        } else {
            found.printText(System.out);
        }
        return ExitCode.DONE;
    }

    /** What a shell completes. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return ErrorsReport.names().iterator();
        }
    }
}
