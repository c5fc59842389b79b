package io.lograft.testkit.cluster;

import io.lograft.testkit.Commands;
import io.lograft.testkit.tls.ClientAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The {@code lograft} command of the distribution that the nodes run from, as operators use it. Used by one thread. */
@NullMarked
public final class CommandLine {

    private final NodeCommand command;
    private final ClientAccess access;
    private final Path directory;

    CommandLine(NodeCommand command, ClientAccess access, Path directory) {
        this.command = command;
        this.access = access;
        this.directory = directory;
    }

    /** Runs a command on the cluster; what it printed to standard output. Fails with its message unless it exits with 0. */
    public String run(List<String> arguments) throws IOException {
        List<String> words = new ArrayList<>(arguments);
        words.add("--bootstrap-server");
        words.add(access.bootstrapServers());
        if (!access.login().isEmpty()) {
            words.add("--command-config");
            words.add(access.write(directory.resolve("command.properties")).toString());
        }
        return Commands.run(new ProcessBuilder(command.other(words)), "");
    }
}
