package io.lograft.torture.cluster;

import io.lograft.base.Address;
import io.lograft.cli.local.NodePage;
import io.lograft.security.ClientSecurity;
import io.lograft.testkit.ChildProcess;
import io.lograft.testkit.LogTail;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.NodeCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A Connect worker or a SQL server of a cluster, on a loopback port. It ends with this process at the latest. Used by one thread. */
@NullMarked
public final class ServiceProcess implements AutoCloseable {
    private static final Duration END_LIMIT = Duration.ofSeconds(90);
    private static final int HEALTH_LIMIT_MS = 15_000;

    private final List<String> arguments;
    private final Path directory;
    private final Address address;
    private final ClientSecurity security;
    private final boolean secure;

    private volatile @Nullable ChildProcess process;

    /** Writes its configuration into a new directory, and starts nothing. {@code words} follow the launcher, such as {@code sql server}. */
    public ServiceProcess(LocalCluster cluster, List<String> words, int port, Path directory, List<String> settings)
            throws IOException {
        this.directory = Files.createDirectories(directory);
        this.address = new Address("127.0.0.1", port);
        this.security = cluster.admin().security();
        this.secure = cluster.security().clientsUseTls();
        Path config = directory.resolve("service.properties");
        List<String> lines = new ArrayList<>(settings);
        arguments = new ArrayList<>(words);
        arguments.addAll(
                List.of("--bootstrap-server=" + cluster.bootstrapServers(), "--port=" + port, "--config=" + config));
        if (secure) {
            cluster.security().keys().issueNode(words.get(0), address.host());
            lines.add("tls.certificate=" + cluster.security().keys().file(words.get(0)));
            arguments.add("--command-config=" + cluster.admin().write(directory.resolve("login.properties")));
        }
        Files.write(config, lines);
    }

    public String url() {
        return (secure ? "https://" : "http://") + address;
    }

    /** Starts it from the distribution of this command; it is not ready yet. */
    public void start(NodeCommand command) throws IOException {
        process =
                new ChildProcess(new ProcessBuilder(command.other(arguments)).directory(directory.toFile()), logFile());
    }

    /** Why it is not ready; null if it is. */
    public @Nullable String blocker() {
        try {
            NodePage.get(address, security, "/health", 0, HEALTH_LIMIT_MS).textIfOk();
            return null;
        } catch (IOException notYet) {
            return notYet + "; its log ends:\n" + LogTail.of(logFile());
        }
    }

    private Path logFile() {
        return directory.resolve("service.log");
    }

    public long pid() {
        return Objects.requireNonNull(process).handle().pid();
    }

    /** Shuts it down gracefully, or with SIGKILL, and waits until it has exited. */
    public void end(boolean gracefully) throws IOException {
        ChildProcess running = Objects.requireNonNull(process);
        if (gracefully) {
            running.terminate(END_LIMIT);
        } else {
            running.kill();
        }
    }

    @Override
    public void close() {
        ChildProcess running = process;
        if (running != null) {
            running.close();
        }
    }
}
