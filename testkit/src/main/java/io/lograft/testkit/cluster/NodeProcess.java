package io.lograft.testkit.cluster;

import io.lograft.testkit.ChildProcess;
import io.lograft.testkit.LogTail;
import io.lograft.testkit.tls.NodePages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** One node's process, its directory and its faults. Used by one thread. */
public final class NodeProcess {
    private static final Duration END_LIMIT = Duration.ofSeconds(30);

    private final int id;
    private final Host host;
    private final NodeAddresses addresses;
    private final Path directory;
    private final NodeKind kind;
    private final ClusterSecurity security;
    private NodeCommand command;
    private volatile ChildProcess process;
    private boolean stopped;

    NodeProcess(int id, Host host, NodeAddresses addresses, Path directory, NodeKind kind, ClusterSecurity security) {
        this.id = id;
        this.host = host;
        this.addresses = addresses;
        this.directory = directory;
        this.kind = kind;
        this.security = security;
        this.command = kind.command();
    }

    public int id() {
        return id;
    }

    /** Where it runs. */
    public Host host() {
        return host;
    }

    public NodeAddresses addresses() {
        return addresses;
    }

    /** What the node printed, over all its lives. */
    public Path logFile() {
        return directory.resolve("node.log");
    }

    /** What the node is told at its start. */
    public Path configFile() {
        return directory.resolve("node.properties");
    }

    /** Where the node keeps everything. */
    public Path dataDirectory() {
        return directory.resolve("data");
    }

    /** Starts the process with another command, and uses that from then on. */
    public void startFrom(NodeCommand other) throws IOException {
        command = other;
        start();
    }

    /** Starts the process; it is not ready yet. */
    public void start() throws IOException {
        if (isAlive()) {
            throw new IllegalStateException("node " + id + " runs");
        }
        process = new ChildProcess(
                new ProcessBuilder(host.command(command.with(configFile())))
                        .directory(directory.toFile())
                        .redirectInput(ProcessBuilder.Redirect.from(
                                Path.of("/dev/null").toFile())),
                logFile());
        stopped = false;
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** What the process ended with; it must have ended. */
    public int exitCode() {
        return process.exitCode();
    }

    public long pid() {
        return handle().pid();
    }

    public ProcessHandle handle() {
        return process.handle();
    }

    /** Ends the process at once (SIGKILL), and waits until it is gone. */
    public void kill() throws IOException {
        if (process != null) {
            process.kill();
        }
    }

    /** Sends the kill and does not wait. */
    void killNow() {
        if (process != null) {
            process.handle().destroyForcibly();
        }
    }

    /** Asks the process to end in good order (SIGTERM), and waits until it has. */
    public void terminate() throws IOException {
        process.terminate(END_LIMIT);
    }

    /** Lets the process stand still (SIGSTOP). */
    public void stop() throws IOException {
        process.stop();
        stopped = true;
    }

    /** Lets it go on (SIGCONT). */
    public void resume() throws IOException {
        process.resume();
        stopped = false;
    }

    public boolean isStopped() {
        return stopped;
    }

    /** Why the node is not ready; null if it is. */
    public String obstacle() {
        return kind.obstacle(this);
    }

    /** A figure of its metrics page. */
    public double figure(String name) throws IOException {
        return figure(name, Health.TIMEOUT_MS);
    }

    /** As {@link #figure(String)}, for a node that may take this long to respond. */
    public double figure(String name, int timeoutMs) throws IOException {
        return Health.figure(this, name, timeoutMs);
    }

    /** The values of one of its metrics, by their labels. */
    public Map<String, Double> series(String name) throws IOException {
        return Health.series(this, name, Health.TIMEOUT_MS);
    }

    NodePages pages() {
        return security.pages();
    }

    /** Resident memory in KiB as Linux says; -1 where it does not. */
    public long residentKib() {
        Path status = Path.of("/proc", Long.toString(pid()), "status");
        if (!isAlive() || !Files.exists(status)) {
            return -1;
        }
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .map(line -> line.replaceAll("[^0-9]", ""))
                    .mapToLong(Long::parseLong)
                    .findFirst()
                    .orElse(-1);
        } catch (IOException gone) {
            return -1;
        }
    }

    /** The last lines of the log, for a message. */
    public String lastWords() {
        return LogTail.of(logFile());
    }
}
