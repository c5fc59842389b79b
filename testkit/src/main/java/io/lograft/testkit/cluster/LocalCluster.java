package io.lograft.testkit.cluster;

import io.lograft.base.real.SystemClock;
import io.lograft.security.tls.TlsMode;
import io.lograft.testkit.Await;
import io.lograft.testkit.FreePorts;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.testkit.tls.ClusterKeys;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Nodes 1 to N, each a process of its own with its own directory, on loopback ports or on other {@link Hosts}. Whatever
 * happens, what was started is ended: by {@link #close}, or when this process ends.
 */
public final class LocalCluster implements Closeable {
    private static final long READY_LIMIT_MS = 180_000;

    private final Site site;
    private final boolean controllersApart;
    private final List<Integer> voters;
    private final NodeKind kind;
    private final Map<String, String> options;
    private final Await await;
    private final ClusterSecurity security;
    private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
    private final List<NodeProcess> controllers = new CopyOnWriteArrayList<>();
    private int newestId;
    private boolean racks;

    /** Prepares nodes of this kind on free loopback ports; starts nothing. */
    public static LocalCluster onFreePorts(Path directory, int size, NodeKind kind) throws IOException {
        Site site = new Site(directory.toAbsolutePath(), Hosts.LOOPBACK, FreePorts.base(size));
        return new LocalCluster(site, size, 0, kind, Map.of(), new Await(new SystemClock()));
    }

    /** Of Lograft's nodes on loopback ports, which do both: hold partitions, and vote in the metadata quorum. Else as below. */
    public LocalCluster(
            Path directory, int size, int basePort, NodeCommand command, Map<String, String> options, Await await)
            throws IOException {
        this(
                new Site(directory, Hosts.LOOPBACK, basePort),
                size,
                0,
                new LograftNodes(command, Map.of()),
                options,
                await);
    }

    /**
     * Prepares directories and configurations; starts nothing.
     *
     * @param controllers how many nodes, with the ids after the others', do nothing but vote; if 0, the others vote
     * @param options further options of every node
     */
    public LocalCluster(Site site, int size, int controllers, NodeKind kind, Map<String, String> options, Await await)
            throws IOException {
        this.site = site;
        this.controllersApart = controllers > 0;
        this.voters = IntStream.rangeClosed(controllersApart ? size + 1 : 1, size + controllers)
                .boxed()
                .toList();
        this.kind = kind;
        this.options = new TreeMap<>(options);
        this.await = await;
        this.security = new ClusterSecurity(site.directory().resolve("tls"));
        refuseTakenPorts(size + controllers);
        for (int id = 1; id <= size; id++) {
            add();
        }
        for (int i = 0; i < controllers; i++) {
            this.controllers.add(prepare("controller"));
        }
    }

    private void refuseTakenPorts(int size) throws IOException {
        List<Integer> taken = new ArrayList<>();
        for (int id = 1; id <= size; id++) {
            Host host = site.hosts().of(id);
            addresses(id).ports().stream().filter(port -> !host.isFree(port)).forEach(taken::add);
        }
        if (!taken.isEmpty()) {
            throw new IOException("ports in use: " + taken + "; end what listens there, or choose another base port");
        }
    }

    /** Prepares one more node, with the next id; its {@code quorum.voters} are those of the others. */
    public NodeProcess add() throws IOException {
        NodeProcess node = prepare(brokerRoles());
        nodes.add(node);
        return node;
    }

    private String brokerRoles() {
        return controllersApart ? "broker" : "controller,broker";
    }

    /** Rewrites every node's configuration, for its next start. ACLs are enforced with {@link TlsMode#REQUIRE} only. */
    public void configureTls(TlsMode mode) throws IOException {
        security.setMode(mode);
        configure();
    }

    /** Before the first start: each node gets a rack of its own. */
    public void useRacks() throws IOException {
        racks = true;
        configure();
    }

    /** Sets an option of every node, for its next start. */
    public void set(String option, String value) throws IOException {
        options.put(option, value);
        configure();
    }

    /** The rack of the node with this ID; empty in a cluster without racks. */
    public String rack(int id) {
        return racks ? "rack-" + id : "";
    }

    private void configure() throws IOException {
        for (NodeProcess node : processes()) {
            kind.prepare(node, settings(node, controllers.contains(node) ? "controller" : brokerRoles()));
        }
    }

    /** Before the first start: TLS on all ports and for all clients, and ACLs. */
    public void secure() throws IOException {
        configureTls(TlsMode.REQUIRE);
        security.moveClientsToTls();
    }

    /** As {@link #secure()}, with certificates from a CA that others use too. */
    public void secure(ClusterKeys keys) throws IOException {
        security.useKeys(keys);
        secure();
    }

    public Path directory() {
        return site.directory();
    }

    public ClusterSecurity security() {
        return security;
    }

    /** For clients that may do everything. */
    public ClientAccess admin() {
        return new ClientAccess(bootstrapServers(), security.adminLogin());
    }

    /** For the checked load, which has only the rights that it was granted. It runs in the rack of node 1. */
    public ClientAccess load() {
        return new ClientAccess(bootstrapServers(), security.loadLogin(), rack(1));
    }

    private NodeProcess prepare(String roles) throws IOException {
        int id = ++newestId;
        NodeProcess node = new NodeProcess(
                id, site.hosts().of(id), addresses(id), site.directory().resolve("node-" + id), kind, security);
        Files.createDirectories(node.dataDirectory());
        kind.prepare(node, settings(node, roles));
        return node;
    }

    private NodeAddresses addresses(int id) throws IOException {
        return NodeAddresses.of(site.hosts().of(id), id, site.basePort());
    }

    /** Gives a node up that is down: nobody waits for it any more. */
    public void giveUp(NodeProcess node) {
        nodes.remove(node);
    }

    /** What operators type. */
    public CommandLine commandLine() {
        return commandLine(kind.command());
    }

    /** As {@link #commandLine()}, from the distribution of this command. */
    public CommandLine commandLine(NodeCommand command) {
        return new CommandLine(command, admin(), site.directory());
    }

    /** Where a node of a cluster in this directory keeps everything. */
    public static Path dataDirectory(Path directory, int id) {
        return directory.resolve("node-" + id).resolve("data");
    }

    private Map<String, String> settings(NodeProcess node, String roles) throws IOException {
        List<String> quorum = new ArrayList<>();
        for (int id : voters) {
            quorum.add(id + "@" + addresses(id).raft());
        }
        Map<String, String> all = new TreeMap<>(options);
        all.put("node.id", Integer.toString(node.id()));
        all.put("roles", roles);
        if (racks) {
            all.put("rack", rack(node.id()));
        }
        all.put("quorum.voters", String.join(",", quorum));
        all.put("bind.address", node.host().address());
        all.putAll(security.nodeOptions(node));
        all.put("data.dir", node.dataDirectory().toString());
        all.put("client.port", Integer.toString(node.addresses().client().port()));
        all.put("node.port", Integer.toString(node.addresses().node().port()));
        all.put("raft.port", Integer.toString(node.addresses().raft().port()));
        all.put("http.port", Integer.toString(node.addresses().http().port()));
        return all;
    }

    /** Those that hold partitions. */
    public List<NodeProcess> nodes() {
        return List.copyOf(nodes);
    }

    /** Those above, and those that only vote. */
    public List<NodeProcess> processes() {
        return Stream.concat(nodes.stream(), controllers.stream()).toList();
    }

    /** The node with this id, whatever it does. */
    public NodeProcess node(int id) {
        return processes().stream().filter(node -> node.id() == id).findFirst().orElseThrow();
    }

    /** Every node's client address, as a client takes it. */
    public String bootstrapServers() {
        return nodes.stream().map(node -> node.addresses().client().toString()).collect(Collectors.joining(","));
    }

    /** Starts every node that does not run. */
    public void start() throws IOException {
        for (NodeProcess node : processes()) {
            if (!node.isAlive()) {
                node.start();
            }
        }
    }

    /** Waits until every node says that it is ready; how many ms that took. */
    public long awaitReady() throws NotInTimeException {
        NodeProcess[] ended = new NodeProcess[1];
        long took = await.until("all nodes ready", READY_LIMIT_MS, () -> {
            for (NodeProcess node : processes()) {
                if (!node.isAlive()) {
                    ended[0] = node;
                    return null;
                }
                String obstacle = node.obstacle();
                if (obstacle != null) {
                    return "node " + node.id() + ": " + obstacle + "; its last words:\n" + node.lastWords();
                }
            }
            return null;
        });
        if (ended[0] != null) {
            throw new NotInTimeException("node " + ended[0].id() + " ended; its last words:\n" + ended[0].lastWords());
        }
        return took;
    }

    /** Starts every node that does not run, and waits until all are ready. If they do not become ready, it kills them. */
    public void bringUp() throws IOException {
        start();
        try {
            awaitReady();
        } catch (NotInTimeException notReady) {
            killAll();
            throw new IOException(notReady.getMessage(), notReady);
        }
    }

    /** Kills every node at once. */
    public void killAll() throws IOException {
        processes().forEach(NodeProcess::killNow);
        for (NodeProcess node : processes()) {
            node.kill();
        }
    }

    /** Ends every node at once. */
    @Override
    public void close() throws IOException {
        killAll();
    }
}
