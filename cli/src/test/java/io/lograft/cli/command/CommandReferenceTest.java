package io.lograft.cli.command;

import io.lograft.base.golden.GeneratedFile;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;

/** {@code docs/reference/cli.md}: the help of every command on one page. */
final class CommandReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/cli.md");

    private final StringBuilder index = new StringBuilder();
    private final StringBuilder sections = new StringBuilder();

    @Test
    void thePageMatchesTheCommands() throws IOException {
        add(CommandTree.whole());
        GeneratedFile.assertUpToDate(PAGE, """
                # Command reference

                The output of `lograft COMMAND --help`. Generated from the commands.
                [The command line](command-line.md) describes common options; [errors](errors.md) lists the exit codes.

                | command | |
                |---|---|
                """ + index + sections);
    }

    private void add(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        String name = spec.qualifiedName();
        index.append("| [`%s`](#%s) | %s |\n"
                .formatted(
                        name,
                        name.replace(' ', '-'),
                        sentence(spec.usageMessage().description())));
        sections.append("\n## ").append(name).append("\n\n```text\n");
        command.getUsageMessage(Ansi.OFF)
                .lines()
                .forEach(line -> sections.append(line.stripTrailing()).append('\n'));
        sections.append("```\n");
        command.getSubcommands().values().forEach(this::add);
    }

    /** The first one; some are broken into lines. */
    private static String sentence(String... description) {
        return String.join(" ", description).replaceFirst("\\. .*", ".").replace("|", "\\|");
    }
}
