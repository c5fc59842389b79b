package io.lograft.server.options;

import io.lograft.base.Address;
import io.lograft.base.BrokerId;
import io.lograft.features.api.FeatureDefinition;
import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.Options;
import io.lograft.metadata.identity.QuorumVoters;
import io.lograft.metadata.identity.Voter;
import io.lograft.server.feature.Features;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A node's options, checked one by one and against each other. Immutable. */
public final class NodeOptions implements Options {
    /** Every option that a node knows. */
    public static final OptionTable TABLE = new OptionTable(Stream.concat(
                    Stream.of(
                            IdentityOptions.SECTION,
                            NetworkOptions.SECTION,
                            SecurityOptions.SECTION,
                            ReplicationOptions.SECTION,
                            LimitOptions.SECTION,
                            TopicOptions.SECTION,
                            ClusterOptions.SECTION,
                            GroupOptions.SECTION,
                            TransactionOptions.SECTION,
                            MetricsOptions.SECTION,
                            ConsoleOptions.SECTION),
                    Features.collect(FeatureDefinition::options).stream())
            .toList());

    private final OptionValues values;
    private final Path home;
    private final String advertisedHost;
    private final QuorumVoters voters;
    private final Machine machine;
    private final MemoryPlan memory;

    /** Some options are read for every request. */
    private final Map<String, Object> cache = new ConcurrentHashMap<>();

    private NodeOptions(OptionValues values, Path home, Machine machine) {
        this.machine = machine;
        this.memory = new MemoryPlan(
                machine, values::find, option -> values.find(option).isPresent());
        this.values = values;
        this.home = home;
        this.advertisedHost = values.find(NetworkOptions.ADVERTISED_HOST).orElseGet(this::ownHost);
        this.voters = values.find(IdentityOptions.QUORUM_VOTERS).orElseGet(() -> new QuorumVoters(List.of(asVoter())));
    }

    /**
     * Reads and checks everything at once.
     *
     * @param file null for none
     * @param environment the process environment
     * @param overrides {@code name=value} each, over the environment, over the file
     * @param home the directory that {@code ~} stands for
     * @throws OptionsException with every mistake found
     */
    public static NodeOptions read(Path file, Map<String, String> environment, List<String> overrides, Path home)
            throws OptionsException {
        return read(file, environment, overrides, home, Machine.current());
    }

    /** As above, with the defaults and limits of the given machine. */
    public static NodeOptions read(
            Path file, Map<String, String> environment, List<String> overrides, Path home, Machine machine)
            throws OptionsException {
        NodeOptions options = new NodeOptions(OptionValues.read(TABLE, file, environment, overrides), home, machine);
        List<String> problems = new ArrayList<>();
        options.checkPorts(problems);
        options.checkPlaintext(problems);
        SecurityOptions.check(options, problems);
        options.checkVoters(problems);
        options.checkTimes(problems);
        if (options.isBroker()) {
            problems.addAll(Features.collect(feature -> feature.checkOptions(options)));
            problems.addAll(options.memory.problems());
        }
        problems.addAll(ClusterOptions.problems(options));
        KafkaGuarantees.check(options, problems);
        if (!problems.isEmpty()) {
            throw new OptionsException(problems);
        }
        return options;
    }

    private void checkPorts(List<String> problems) {
        Map<Integer, String> names = new LinkedHashMap<>();
        for (Option<Integer> port : List.of(
                NetworkOptions.CLIENT_PORT,
                NetworkOptions.NODE_PORT,
                NetworkOptions.RAFT_PORT,
                NetworkOptions.HTTP_PORT)) {
            String other = names.putIfAbsent(values.get(port), port.name());
            if (other != null) {
                problems.add(
                        port.name() + "=" + values.get(port) + " is also the " + other + "; give each its own port");
            }
        }
        for (NamedListener listener : namedListeners()) {
            String other = names.putIfAbsent(listener.bind().port(), "port of " + listener.name());
            if (other != null) {
                problems.add("listeners: port " + listener.bind().port() + " of " + listener.name() + " is also the "
                        + other + "; give each its own port");
            }
        }
    }

    private void checkPlaintext(List<String> problems) {
        for (NamedListener listener : namedListeners()) {
            if (!KafkaListener.isLoopback(listener.bind().host())
                    && SecurityOptions.takesPlaintext(this, listener.name())
                    && !values.get(NetworkOptions.ALLOW_PLAINTEXT)) {
                problems.add(
                        "listeners: " + listener.name() + " listens on " + listener.bind()
                                + " without encryption or authentication; set allow.plaintext=true if the network is trusted, or bind to 127.0.0.1");
            }
        }
        if (!isLoopback()
                && SecurityOptions.takesPlaintext(this, SecurityOptions.CLIENT_PORT)
                && !values.get(NetworkOptions.ALLOW_PLAINTEXT)) {
            problems.add("bind.address=" + bindAddress() + " listens beyond loopback, where traffic is neither"
                    + " encrypted nor authenticated; set up TLS (`lograft tls init`), set allow.plaintext=true if the network is trusted, or bind to"
                    + " 127.0.0.1");
        }
    }

    private void checkVoters(List<String> problems) {
        Optional<Voter> own = voters.find(nodeId().value());
        if (!isController() && own.isPresent()) {
            problems.add("quorum.voters=" + voters + " names node.id=" + nodeId()
                    + ", but roles does not contain controller; add the role, or remove the node from the voters");
        }
        if (own.isPresent() && isController()) {
            checkOwnPort(problems, "raft.port", raftPort(), own.get().raft());
            checkOwnPort(problems, "node.port", nodePort(), own.get().node());
        }
    }

    private static void checkOwnPort(List<String> problems, String name, int port, Address announced) {
        if (port != announced.port()) {
            problems.add(name + "=" + port + " differs from " + announced
                    + ", this node's entry in quorum.voters; make them equal");
        }
    }

    private void checkTimes(List<String> problems) {
        long heartbeat = values.get(ReplicationOptions.HEARTBEAT_INTERVAL);
        long session = values.get(ReplicationOptions.SESSION_TIMEOUT);
        if (heartbeat * 4 > session) {
            problems.add("heartbeat.interval.ms=" + heartbeat + " is more than a quarter of session.timeout.ms="
                    + session + "; lower the one or raise the other");
        }
    }

    private String ownHost() {
        if (!isWildcard()) {
            return bindAddress();
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException nameless) {
            return "localhost";
        }
    }

    private boolean isWildcard() {
        return bindAddress().equals("0.0.0.0") || bindAddress().equals("::");
    }

    private Address own(int port) {
        return new Address(advertisedHost, port);
    }

    Path inHome(Path path) {
        Path resolved = path.startsWith("~") ? home.resolve(Path.of("~").relativize(path)) : path;
        return resolved.toAbsolutePath().normalize();
    }

    @Override
    @SuppressWarnings("unchecked") // Each value is stored under its own option's name.
    public <T> T get(Option<T> option) {
        return (T) cache.computeIfAbsent(
                option.name(),
                name -> memory.bytes(option)
                        .map(bytes -> option.type().parse(bytes.toString()))
                        .orElseGet(() -> values.get(option)));
    }

    @Override
    public <T> Optional<T> find(Option<T> option) {
        return values.find(option);
    }

    @Override
    public Map<String, String> clusterSettings() {
        return ClusterOptions.valid(this);
    }

    /** As {@link #find}, as an absolute path. */
    public Optional<Path> file(Option<Path> option) {
        return values.find(option).map(this::inHome);
    }

    /** Names the keys of a Kafka configuration that have no effect, if there are any. */
    public Optional<String> notice() {
        return values.notice();
    }

    public MemoryPlan memory() {
        return memory;
    }

    public Machine machine() {
        return machine;
    }

    /** Who set the option; none if nobody did. */
    Optional<OptionSource> source(Option<?> option) {
        return values.source(option);
    }

    KafkaNames kafkaNames() {
        return values.kafkaNames();
    }

    public BrokerId nodeId() {
        return new BrokerId(values.get(IdentityOptions.NODE_ID));
    }

    public boolean isController() {
        return values.get(IdentityOptions.ROLES).contains("controller");
    }

    /** This node as the others reach it if it votes. */
    public Voter asVoter() {
        return new Voter(nodeId().value(), own(raftPort()), own(nodePort()));
    }

    public boolean isBroker() {
        return values.get(IdentityOptions.ROLES).contains("broker");
    }

    /**
     * The quorum's first voters by id; this node alone if none are configured. Who votes later is what the quorum says: then
     * these are places where a node that knows nothing else asks for it.
     */
    public QuorumVoters voters() {
        return voters;
    }

    public String rack() {
        return values.get(IdentityOptions.RACK);
    }

    /** The directory that holds everything else and the process lock. */
    public Path dataDir() {
        return inHome(values.get(IdentityOptions.DATA_DIR));
    }

    public Path metadataDir() {
        return values.find(IdentityOptions.METADATA_DIR)
                .map(this::inHome)
                .orElseGet(() -> dataDir().resolve("metadata"));
    }

    public List<Path> dataDirs() {
        return values.find(IdentityOptions.DATA_DIRS)
                .map(paths -> paths.stream().map(this::inHome).toList())
                .orElseGet(() -> List.of(dataDir().resolve("data")));
    }

    public String bindAddress() {
        return values.get(NetworkOptions.BIND_ADDRESS);
    }

    /** Whether nobody outside this machine can reach the ports. */
    public boolean isLoopback() {
        return KafkaListener.isLoopback(bindAddress());
    }

    /** The client listeners beside the default one. */
    public List<NamedListener> namedListeners() {
        boolean allInterfaces = (values.get(NetworkOptions.ALLOW_PLAINTEXT) || SecurityOptions.requiresTls(this))
                && !values.kafkaNames().setsBindAddress();
        return values.kafkaNames().listeners().named(allInterfaces ? "0.0.0.0" : bindAddress(), advertisedHost);
    }

    public Address clientAddress() {
        return own(values.find(NetworkOptions.ADVERTISED_PORT).orElseGet(this::clientPort));
    }

    public Address nodeAddress() {
        // Other nodes already reach a voter there; advertised.host may be a mapping for clients only.
        boolean mapped = values.find(NetworkOptions.ADVERTISED_PORT).isPresent();
        return voters.find(nodeId().value())
                .filter(voter -> mapped)
                .map(Voter::node)
                .orElseGet(() -> own(nodePort()));
    }

    public int clientPort() {
        return values.get(NetworkOptions.CLIENT_PORT);
    }

    public int nodePort() {
        return values.get(NetworkOptions.NODE_PORT);
    }

    public int raftPort() {
        return values.get(NetworkOptions.RAFT_PORT);
    }

    public int httpPort() {
        return values.get(NetworkOptions.HTTP_PORT);
    }

    public int dataLoops() {
        return values.find(NetworkOptions.DATA_LOOPS).orElseGet(machine::dataLoops);
    }

    /** Environment variables that begin with {@code LOGRAFT_} and set no option, sorted. */
    public List<String> ignoredVariables() {
        return values.ignoredVariables();
    }
}
