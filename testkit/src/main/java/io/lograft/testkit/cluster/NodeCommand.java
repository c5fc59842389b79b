package io.lograft.testkit.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** How a node is started: the command up to and without the name of its configuration. */
public record NodeCommand(List<String> words) {
    /** After the distribution's launcher. */
    private static final int NODE_WORDS = 2;

    public NodeCommand {
        words = List.copyOf(words);
    }

    /** From an unpacked distribution. */
    public static NodeCommand ofDistribution(Path home) {
        Path launcher = home.toAbsolutePath().resolve("bin").resolve("lograft");
        if (!Files.isExecutable(launcher)) {
            throw new IllegalArgumentException("no distribution at " + home + ": " + launcher
                    + " is not there; build it with mvn -DskipTests -pl deploy -am package");
        }
        return new NodeCommand(List.of(launcher.toString(), "server", "--config"));
    }

    /**
     * On a system that has the content of this file for its boot id: with another one, a start looks like the first after a
     * restart of the system. Linux, root.
     */
    public NodeCommand bootedAs(Path bootId) {
        return through(List.of(
                "unshare",
                "--mount",
                "--propagation",
                "slave",
                "sh",
                "-c",
                "mount --bind \"$0\" /proc/sys/kernel/random/boot_id && exec \"$@\"",
                bootId.toString()));
    }

    /** With these options instead of the launcher's default heap. */
    public NodeCommand withHeap(String options) {
        return through(List.of("env", "LOGRAFT_HEAP_OPTS=" + options));
    }

    /** Without this process's {@code LOGRAFT_} variables, which a node would read as options, apart from those named. */
    public NodeCommand inheritingOnly(String... variables) {
        List<String> env = new ArrayList<>(List.of("env"));
        System.getenv().keySet().stream()
                .filter(name ->
                        name.startsWith("LOGRAFT_") && !List.of(variables).contains(name))
                .forEach(name -> env.addAll(List.of("-u", name)));
        return through(env);
    }

    /** Started by a command that replaces itself with the rest of its arguments, such as {@code env}. */
    public NodeCommand through(List<String> wrapper) {
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(words);
        return new NodeCommand(command);
    }

    /** The distribution's launcher with other words than those for a node: any command. */
    public List<String> other(List<String> arguments) {
        List<String> command = new ArrayList<>(words.subList(0, words.size() - NODE_WORDS));
        command.addAll(arguments);
        return command;
    }

    List<String> with(Path config) {
        List<String> command = new ArrayList<>(words);
        command.add(config.toString());
        return command;
    }
}
