package io.lograft.cli.user;

import io.lograft.base.text.TextFile;
import io.lograft.service.command.Terminal;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Reads a new password from standard input or a prompt. It is never an argument, which other users could see. */
public final class PasswordOption {
    private static final int BYTES_MAX = 1_024;

    @Option(
            names = "--password-stdin",
            description = "Read the password, one line, from standard input. Default: prompt for it.")
    private boolean fromStdin;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    String read() throws IOException {
        Console console = Terminal.isInputTyped() ? System.console() : null;
        try {
            if (console != null) {
                return prompt(console);
            }
            if (!fromStdin) {
                throw new IllegalArgumentException(
                        "there is no terminal to ask for the password; pipe it in, and add --password-stdin");
            }
            return line("standard input", System.in);
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(command.commandLine(), invalid.getMessage());
        }
    }

    private static String prompt(Console console) {
        char[] password = console.readPassword("New password: ");
        if (password == null || password.length == 0) {
            throw new IllegalArgumentException("the password is empty; give a long random one");
        }
        if (!Arrays.equals(password, console.readPassword("Repeat it: "))) {
            throw new IllegalArgumentException("the two passwords differ; try again");
        }
        return new String(password);
    }

    /** The input without its line ends and byte order mark. Blanks are part of a password. */
    public static String line(String source, InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX) {
            throw new IllegalArgumentException(
                    source + " has more than " + BYTES_MAX + " bytes; give only the password");
        }
        List<String> lines = TextFile.decode(source, bytes)
                .text()
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
        if (lines.size() != 1) {
            throw new IllegalArgumentException(
                    lines.isEmpty()
                            ? "the password in " + source + " is empty; give a long random one"
                            : source + " has " + lines.size() + " lines; give only the password");
        }
        return lines.get(0);
    }
}
