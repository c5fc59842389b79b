package io.lograft.cli.shell;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** What can be said to the shell. */
enum Command {
    LS("[PATH]", 1, "list the children of an entry"),
    CD("[PATH]", 1, "change the current path; default: the root"),
    PWD("", 0, "print the current path"),
    GET("[PATH]", 1, "print an entry's value (also: cat)"),
    STAT("[PATH]", 1, "print an entry's type and owning session"),
    TREE("[PATH] [DEPTH]", 2, "print a subtree with its values"),
    FIND("[PATH] [NAME]", 2, "find entries by name; * and ? are wildcards"),
    WATCH("[PATH]", 1, "print changes at or below an entry, until Ctrl-C"),
    HISTORY("", 0, "print the command history"),
    HELP("[COMMAND]", 1, "print this list (also: man)"),
    EXIT("", 0, "exit the shell (also: quit, Ctrl-D)");

    private final String arguments;
    private final int argumentsMax;
    private final String description;

    Command(String arguments, int argumentsMax, String description) {
        this.arguments = arguments;
        this.argumentsMax = argumentsMax;
        this.description = description;
    }

    /** The command that this line is, with a number of arguments that it takes. */
    static Command of(List<String> words) throws ShellException {
        Command command = named(words.get(0));
        int given = words.size() - 1;
        if (given > command.argumentsMax) {
            throw ShellException.usage("unexpected argument '" + words.get(command.argumentsMax + 1) + "' in: "
                    + command.usage() + "; quote a path that contains spaces");
        }
        return command;
    }

    static Command named(String word) throws ShellException {
        return switch (word) {
            case "cat" -> GET;
            case "man", "?" -> HELP;
            case "quit" -> EXIT;
            default -> {
                for (Command command : values()) {
                    if (command.word().equals(word)) {
                        yield command;
                    }
                }
                throw new ShellException(
                        ShellException.Kind.USAGE,
                        "there is no command '" + Names.printable(word) + "'; help lists them",
                        word,
                        words());
            }
        };
    }

    static List<String> words() {
        return new ArrayList<>(Arrays.stream(values()).map(Command::word).toList());
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    String usage() {
        return (word() + " " + arguments).strip();
    }

    String description() {
        return description;
    }
}
