package io.lograft.cli.local;

import io.lograft.base.Address;
import io.lograft.base.real.PrivateDirectories;
import io.lograft.cli.credentials.CertificateDirectory;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A local cluster as recorded in its directory: how many nodes, which ports. The file {@code cluster.properties} is what
 * makes a directory a local cluster's.
 */
public final class LocalCluster {
    /** As many nodes as a quorum can have voters. */
    public static final int NODES_MAX = 9;

    public static final int NODES_DEFAULT = 3;
    public static final int BASE_PORT_DEFAULT = 9092;

    private static final String FILE = "cluster.properties";
    private static final String FORMAT = "1";

    /** A release without security refuses this format, and so cannot restart the nodes in plaintext. */
    private static final String SECURE_FORMAT = "2";

    private static final String CURRENT = "current";
    private static final String STORE = "tiered-storage";

    private final Path directory;
    private final int basePort;
    private final List<LocalNode> nodes;
    private final boolean isSecure;
    private final boolean isTiered;

    private LocalCluster(Path directory, int nodeCount, int basePort, boolean isSecure, boolean isTiered) {
        this.isTiered = isTiered;
        this.directory = directory;
        this.isSecure = isSecure;
        this.basePort = basePort;
        this.nodes = IntStream.rangeClosed(1, nodeCount)
                .mapToObj(id -> LocalNode.of(directory, id, basePort))
                .toList();
    }

    /** How many ports, from the base port on, a cluster of this size spans. */
    public static int portsUsed(int nodeCount) {
        return LocalNode.PORTS_PER_NODE * (nodeCount - 1) + LocalNode.PORTS_USED;
    }

    /** Where a cluster lies if the user names no directory: {@code ~/.lograft/local}. */
    public static Path defaultDirectory() {
        return home().resolve("local");
    }

    private static Path home() {
        String home = System.getenv("HOME");
        return Path.of(home == null || home.isBlank() ? System.getProperty("user.home") : home, ".lograft");
    }

    /** The cluster that was brought up last, if its record is still there. */
    public static Optional<LocalCluster> current() throws IOException {
        Path pointer = home().resolve(CURRENT);
        return load(Files.exists(pointer) ? Path.of(Files.readString(pointer).strip()) : defaultDirectory());
    }

    /** Makes this the cluster that commands use which name no other. */
    public void makeCurrent() throws IOException {
        Files.createDirectories(home());
        Path temporary = home().resolve(CURRENT + ".tmp");
        Files.writeString(temporary, directory + "\n");
        Files.move(temporary, home().resolve(CURRENT), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The cluster recorded in this directory, if there is one. */
    public static Optional<LocalCluster> load(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        }
        String format = properties.getProperty("format");
        if (!FORMAT.equals(format) && !SECURE_FORMAT.equals(format)) {
            throw new IOException(file + " has format " + format + ", this version reads " + FORMAT + " and "
                    + SECURE_FORMAT + "; use the version that created it, or another --data directory");
        }
        try {
            return Optional.of(new LocalCluster(
                    directory.toAbsolutePath().normalize(),
                    Integer.parseInt(properties.getProperty("nodes", "")),
                    Integer.parseInt(properties.getProperty("base.port", "")),
                    SECURE_FORMAT.equals(format),
                    Files.isDirectory(directory.resolve(STORE))));
        } catch (NumberFormatException damaged) {
            throw new IOException(
                    file + " is damaged: " + damaged.getMessage() + "; restore it, or remove the directory", damaged);
        }
    }

    /** A cluster that is not recorded yet. */
    public static LocalCluster planned(Path directory, int nodeCount, int basePort) {
        return new LocalCluster(directory.toAbsolutePath().normalize(), nodeCount, basePort, false, false);
    }

    /** The same planned cluster with TLS, logins and ACLs. */
    public LocalCluster secured() {
        return new LocalCluster(directory, nodes.size(), basePort, true, isTiered);
    }

    /** The same cluster with tiered storage. */
    public LocalCluster tiered() {
        return new LocalCluster(directory, nodes.size(), basePort, isSecure, true);
    }

    public boolean isTiered() {
        return isTiered;
    }

    public String storeUrl() {
        return directory.resolve(STORE).toUri().toString().replaceFirst("/$", "");
    }

    /** Creates the store's directory, and names it in each node's configuration that has no store. */
    public void addStore() throws IOException {
        for (LocalNode node : nodes) {
            if (Files.readString(node.configFile()).lines().noneMatch(line -> line.startsWith("remote.storage.url"))) {
                Files.writeString(
                        node.configFile(), "\nremote.storage.url=" + storeUrl() + "\n", StandardOpenOption.APPEND);
            }
        }
        PrivateDirectories.create(directory.resolve(STORE));
    }

    public boolean isSecure() {
        return isSecure;
    }

    /** Its files exist only if the cluster {@linkplain #isSecure is secure}. */
    public LocalSecurity security() {
        return new LocalSecurity(this);
    }

    /** Records the cluster in its directory and writes its nodes' configuration files. */
    public void record() throws IOException {
        PrivateDirectories.create(directory);
        if (isSecure) {
            security().create();
        }
        for (LocalNode node : nodes) {
            PrivateDirectories.create(node.directory());
            Files.writeString(node.configFile(), configuration(node));
        }
        if (isTiered) {
            addStore();
        }
        Properties properties = new Properties();
        properties.setProperty("format", isSecure ? SECURE_FORMAT : FORMAT);
        properties.setProperty("nodes", Integer.toString(nodes.size()));
        properties.setProperty("base.port", Integer.toString(basePort));
        Path temporary = directory.resolve(FILE + ".tmp");
        try (Writer writer = Files.newBufferedWriter(temporary)) {
            properties.store(writer, "A local Lograft cluster: lograft up, status, down");
        }
        Files.move(temporary, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    }

    private String configuration(LocalNode node) {
        String voters = nodes.stream()
                .map(voter -> voter.id() + "@" + voter.raftAddress())
                .collect(Collectors.joining(","));
        return String.join(
                "\n",
                "# Written by lograft up; nodes of one cluster differ in node.id, ports and data.dir.",
                "node.id=" + node.id(),
                "quorum.voters=" + voters,
                "advertised.host=" + LocalNode.HOST,
                "bind.address=" + LocalNode.HOST,
                "client.port=" + node.clientAddress().port(),
                "node.port=" + node.nodeAddress().port(),
                "raft.port=" + node.raftAddress().port(),
                "http.port=" + node.httpAddress().port(),
                "data.dir=" + escape(node.dataDirectory().toString()),
                isSecure ? securityOptions(node) : "");
    }

    private String securityOptions(LocalNode node) {
        return String.join(
                "\n",
                "tls.certificate=" + escape(security().certificateFile(node).toString()),
                "tls.ca=" + escape(security().caFile().toString()),
                "super.users=" + CertificateDirectory.ADMIN,
                "");
    }

    private static String escape(String path) {
        return path.replace("\\", "\\\\");
    }

    /** Whether its record exists. */
    public boolean isRecorded() {
        return Files.exists(directory.resolve(FILE));
    }

    public Path directory() {
        return directory;
    }

    public int basePort() {
        return basePort;
    }

    public List<LocalNode> nodes() {
        return nodes;
    }

    public LocalNode node(int id) {
        return nodes.get(id - 1);
    }

    /** The first node's web console. */
    public String consoleUrl() {
        return (isSecure ? "https://" : "http://") + node(1).httpAddress() + "/";
    }

    /** Where clients reach the nodes. */
    public List<Address> clientAddresses() {
        return nodes.stream().map(LocalNode::clientAddress).toList();
    }

    /** All client addresses, as {@code --bootstrap-server} takes them. */
    public String bootstrapServer() {
        return nodes.stream().map(node -> node.clientAddress().toString()).collect(Collectors.joining(","));
    }

    /** Deletes the cluster's own files: its nodes' directories, what watches them, and its record. All nodes must be stopped. */
    public void wipe() throws IOException {
        for (LocalNode node : nodes) {
            deleteTree(node.directory());
        }
        for (Service service : Service.values()) {
            new LocalService(this, service).wipe();
        }
        deleteTree(directory.resolve(STORE));
        new PrometheusSetup(this).wipe();
        if (isSecure) {
            security().wipe();
        }
        Files.deleteIfExists(directory.resolve(FILE));
        if (isCurrent()) {
            Files.delete(home().resolve(CURRENT));
        }
    }

    private boolean isCurrent() throws IOException {
        Path pointer = home().resolve(CURRENT);
        return Files.exists(pointer)
                && Path.of(Files.readString(pointer).strip()).equals(directory);
    }

    static void deleteTree(Path root) throws IOException {
        if (!Files.exists(root)) {
            return;
        }
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path directory, IOException failure) throws IOException {
                Files.delete(directory);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
