package io.lograft.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.golden.GeneratedFile;
import io.lograft.base.real.Fault;
import io.lograft.cli.common.ExitStatus;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** {@code lograft errors}, and the page that is made from the same tables. */
final class ErrorsTest {
    private static final Path PAGE = Path.of("../docs/reference/errors.md");
    /** What a JVM makes of SIGINT, SIGKILL and SIGTERM, and of an OutOfMemoryError as we start it. */
    private static final Set<Integer> OF_THE_JVM = Set.of(130, 137, 143, 3);

    @Test
    void aCodeIsFoundByItsNameItsNumberAndItsNameInTheProtocol() throws Exception {
        for (String word :
                List.of("NOT_ENOUGH_REPLICAS", "not-enough-replicas", "ERROR_CODE_NOT_ENOUGH_REPLICAS", "19")) {
            String text = lookup(word);
            assertTrue(text.startsWith("NOT_ENOUGH_REPLICAS (error code 19)\n"), text);
            assertTrue(text.contains(ErrorCode.NOT_ENOUGH_REPLICAS.remedy()), text);
        }
    }

    @Test
    void aNumberThatMeansTwoThingsShowsBoth() throws Exception {
        String text = lookup("5");
        assertTrue(text.contains("UNKNOWN_LEADER_EPOCH (error code 5)"), text);
        assertTrue(text.contains("exit code 5\n"), text);
    }

    @Test
    void whatIsUnknownIsNotFoundAndAlikeOnesAreNamed() {
        CommandFailure typo = assertThrows(CommandFailure.class, () -> lookup("NOT_LAEDER"));
        assertEquals(ExitCode.NOT_FOUND, typo.exitCode());
        assertTrue(typo.getMessage().contains("'NOT_LEADER'"), typo.getMessage());
        CommandFailure status = assertThrows(CommandFailure.class, () -> lookup("UNAVAILABLE"));
        assertTrue(status.getMessage().contains("lograft-error-code"), status.getMessage());
    }

    private static String lookup(String word) throws CommandFailure {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ErrorsReport.of(List.of(word)).printText(new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }

    @Test
    void everyExitCodeIsExplainedAndNoOther() throws IllegalAccessException {
        Set<Integer> given = new TreeSet<>(OF_THE_JVM);
        given.add(Fault.EXIT_CODE);
        for (Field field : ExitCode.class.getDeclaredFields()) {
            if (field.getType() == int.class) {
                given.add(field.getInt(null));
            }
        }
        assertEquals(
                given, Arrays.stream(ExitStatus.values()).map(ExitStatus::code).collect(Collectors.toSet()));
    }

    @Test
    void thePageMatchesTheTables() throws IOException {
        GeneratedFile.assertUpToDate(PAGE, page());
    }

    private static String page() {
        StringBuilder page = new StringBuilder("""
                # Errors

                Generated from `ErrorCode` and `ExitStatus`. On the command line:
                `lograft errors lookup CODE`.

                ## Error codes

                Command line messages end with the code in parentheses; in Java, call `LograftException.code()`. Over gRPC, an error for one
                record or partition is an `Error` in the response. An error for the whole call is the closest gRPC status, with the code's
                name in its [details](grpc-conventions.md#errors), and its number in the trailer `lograft-error-code`.

                *Retry* shows whether the same request can succeed later. The Java client and the command line retry automatically until their
                timeout. A *metadata refresh* finds the new leader; with `MessagingService` the node does this for you.

                | code | number | gRPC status | retry | meaning | what to do |
                |---|---|---|---|---|---|
                """);
        for (ErrorCode code : ErrorCode.values()) {
            if (code != ErrorCode.NONE) {
                page.append("| `%s` | %d | `%s` | %s | %s | %s |\n"
                        .formatted(
                                code,
                                code.number(),
                                GrpcStatus.nameOf(code),
                                !code.retriable()
                                        ? "no"
                                        : code.refreshMetadata() ? "yes, after a metadata refresh" : "yes",
                                code.meaning(),
                                code.remedy()));
            }
        }
        page.append("""

                ## Exit codes

                The exit status of `lograft` commands and of nodes (`lograft server`).

                | exit code | meaning | what to do |
                |---|---|---|
                """);
        for (ExitStatus exit : ExitStatus.values()) {
            page.append("| %d | %s | %s |\n".formatted(exit.code(), exit.meaning(), exit.remedy()));
        }
        return page.toString();
    }
}
