package io.lograft.cli.local;

import io.lograft.base.Address;
import io.lograft.base.real.PrivateDirectories;
import io.lograft.security.ClientSecurity;
import io.lograft.security.Secrets;
import io.lograft.security.tls.PrivateFiles;
import io.lograft.service.access.ServiceTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A service of a local cluster: its address, files and process. Starting and stopping need the {@link ClusterLock}. */
@NullMarked
public record LocalService(LocalCluster cluster, Service service) {
    private static final Duration START_LIMIT = Duration.ofMinutes(3);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int HEALTH_LIMIT_MS = 15_000;
    private static final int PORT_MAX = 65_535;

    /** The user name that goes with {@link #passwordFile}. */
    static final String OWNER = "owner";

    /** The services that were started and not stopped since, including those that crashed. */
    public static List<LocalService> enabled(LocalCluster cluster) {
        return enabledOr(cluster, List.of());
    }

    /** The enabled services and the requested ones. */
    public static List<LocalService> enabledOr(LocalCluster cluster, Collection<Service> requested) {
        return Arrays.stream(Service.values())
                .map(service -> new LocalService(cluster, service))
                .filter(local -> local.isEnabled() || requested.contains(local.service))
                .toList();
    }

    /** The current local cluster's service, if that is the cluster of these settings' {@code bootstrap.servers}. */
    public static Optional<LocalService> of(Service service, Map<String, String> settings) throws IOException {
        String first =
                settings.getOrDefault("bootstrap.servers", "").split(",", -1)[0].strip();
        return LocalCluster.current()
                .filter(cluster -> List.of(cluster.bootstrapServer().split(",", -1))
                        .contains(first.replace("localhost", "127.0.0.1")))
                .map(cluster -> new LocalService(cluster, service));
    }

    /** On a secure cluster, a service without a certificate of its own uses the first node's. */
    public void addCertificate(Map<String, String> settings) {
        if (cluster.isSecure()) {
            settings.putIfAbsent(
                    ServiceTls.CERTIFICATE,
                    cluster.security().certificateFile(cluster.node(1)).toString());
        }
    }

    public boolean isEnabled() {
        return Files.exists(processFile());
    }

    public Address address() {
        return new Address(LocalNode.HOST, port());
    }

    public String url() {
        return (cluster.isSecure() ? "https://" : "http://") + address();
    }

    public Optional<NodeProcess> process() {
        return NodeProcess.of(processFile());
    }

    public Path logFile() {
        return directory().resolve(service + ".log");
    }

    /** Fails if the service has to be started and its port is not available. */
    public void requirePort() throws IOException {
        if (process().isEmpty() && (port() > PORT_MAX || NodeStarter.isTaken(port()))) {
            throw new IOException("cannot start " + service + ": port " + port()
                    + " is not available; stop the process that listens there, or choose another --base-port");
        }
    }

    /** Starts the process unless it runs, and waits until it is healthy. */
    public void start(Path launcher, Consumer<String> messages) throws IOException {
        requirePort();
        LogTail log = LogTail.startingNow(logFile());
        NodeProcess process = process().orElse(null);
        if (process == null) {
            messages.accept("starting " + service + " ...");
            process = launch(launcher);
        }
        long startedNs = System.nanoTime();
        while (!isHealthy()) {
            boolean exited = process.awaitEnd(POLL);
            if (exited || System.nanoTime() - startedNs > START_LIMIT.toNanos()) {
                throw new IOException(
                        service + (exited ? " exited" : " is not ready after " + START_LIMIT.toSeconds() + " s")
                                + "; the end of " + logFile() + ":\n" + log.lastLines());
            }
        }
        messages.accept(service + " is ready: " + url());
    }

    /** Stops and disables the service. */
    public void stop() throws IOException {
        process().ifPresent(process -> {
            process.terminate();
            if (!process.awaitEnd(STOP_LIMIT)) {
                process.kill();
                process.awaitEnd(STOP_LIMIT);
            }
        });
        Files.deleteIfExists(processFile());
        Files.deleteIfExists(passwordFile());
    }

    /** Whether the service was started unasked, and so serves only the user who can read {@link #passwordFile}. */
    public boolean isPrivate() {
        return Files.exists(passwordFile());
    }

    /** Makes the next start private. A secure cluster's service requires a login anyway, and an enabled one stays as it is. */
    public void makePrivate() throws IOException {
        if (!cluster.isSecure() && !isEnabled()) {
            PrivateFiles.write(passwordFile(), Secrets.text());
        }
    }

    /** The {@link #url}, with the owner's login if the service is private. */
    public String ownersUrl() throws IOException {
        return isPrivate() ? "http://" + OWNER + ":" + Files.readString(passwordFile()) + "@" + address() : url();
    }

    Path passwordFile() {
        return directory().resolve("owner.password");
    }

    void wipe() throws IOException {
        LocalCluster.deleteTree(directory());
    }

    private NodeProcess launch(Path launcher) throws IOException {
        PrivateDirectories.close(PrivateDirectories.create(directory()));
        if (Files.notExists(configFile())) {
            Files.writeString(configFile(), "# Settings here override the defaults when the service next starts.\n");
        }
        List<String> command = new ArrayList<>(List.of(
                launcher.toString(),
                service.toString(),
                service.subcommand(),
                "--bootstrap-server=" + cluster.bootstrapServer(),
                "--port=" + port(),
                "--config=" + configFile()));
        if (cluster.isSecure()) {
            command.add("--command-config=" + cluster.security().adminConfig());
        }
        if (isPrivate()) {
            // Whoever took the port while the service was down may have seen the last one.
            PrivateFiles.write(passwordFile(), Secrets.text());
            command.add("--set=owner.password.file=" + passwordFile());
        }
        return NodeProcess.start(command, directory(), logFile(), processFile());
    }

    public boolean isHealthy() {
        try {
            ClientSecurity security =
                    cluster.isSecure() ? ClientSecurity.tls(cluster.security().caFile()) : ClientSecurity.PLAINTEXT;
            return NodePage.get(address(), security, "/health", 0, HEALTH_LIMIT_MS)
                    .isOk();
        } catch (IOException notListening) {
            return false;
        }
    }

    private int port() {
        return cluster.basePort() + service.portOffset();
    }

    public Path directory() {
        return cluster.directory().resolve("service-" + service);
    }

    private Path configFile() {
        return directory().resolve(service + ".properties");
    }

    private Path processFile() {
        return directory().resolve("process");
    }
}
