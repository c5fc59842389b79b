package io.lograft.server.options;

import io.lograft.base.text.Quantity;
import io.lograft.base.text.Values;
import io.lograft.features.api.option.OptionTypes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates the keys of Kafka's {@code server.properties}. A key becomes an option, is listed as having no effect, or
 * is refused. Only the keys that {@link KafkaKeys} and {@link KafkaGuarantees} name can be without effect.
 */
final class KafkaNames {
    /** Options whose values mean the same. */
    private static final Map<String, String> SAME = Map.ofEntries(
            Map.entry("broker.id", "node.id"),
            Map.entry("metadata.log.dir", "metadata.dir"),
            Map.entry("broker.rack", "rack"),
            Map.entry("process.roles", "roles"),
            Map.entry("port", "client.port"),
            Map.entry("host.name", "bind.address"),
            Map.entry("advertised.host.name", "advertised.host"),
            Map.entry("max.connections", "connections.max"),
            Map.entry("max.connections.per.ip", "connections.per.ip.max"));

    private static final Pattern SECURITY = Pattern.compile(
            "(ssl|sasl|security|authorizer|principal|delegation|super|allow\\.everyone|listener\\.name)\\..+");

    /** Every key of Kafka's that is not an option's name, sorted. */
    static final List<String> ALL = Stream.of(
                    SAME.keySet().stream(),
                    Stream.of(
                            "log.dir",
                            "log.dirs",
                            "offsets.retention.minutes",
                            "connections.max.idle.ms",
                            "controller.quorum.voters",
                            "controller.quorum.bootstrap.servers"),
                    KafkaKeys.all(),
                    KafkaGuarantees.KEYS.stream())
            .flatMap(keys -> keys)
            .sorted()
            .toList();

    private final Map<String, OptionSource> written;
    private final Map<String, OptionSource> options;
    private final List<String> withoutEffect = new ArrayList<>();
    private final ClientListeners listeners;
    private final KafkaSecurityNames securityNames;
    private final Set<String> remarks = new LinkedHashSet<>();

    private KafkaNames(Map<String, OptionSource> options) {
        this.written = new LinkedHashMap<>(options);
        this.options = options;
        this.listeners = new ClientListeners(
                listenersOf("listeners"),
                listenersOf("advertised.listeners"),
                text("inter.broker.listener.name", "PLAINTEXT"));
        this.securityNames = new KafkaSecurityNames(written, listenerSettings(), this::isController);
    }

    private List<ListenerSettings> listenerSettings() {
        List<ListenerSettings> all = new ArrayList<>();
        for (KafkaListener listener : listeners.defaultFirst()) {
            all.add(new ListenerSettings(
                    Values.keyword(listener.name()),
                    listener.protocol(text("listener.security.protocol.map", "")),
                    all.isEmpty() ? SecurityOptions.CLIENT_PORT : listener.name(),
                    written));
        }
        return all;
    }

    private boolean isController(String name) {
        return new KafkaListener(name, "", 0).isAmong(text("controller.listener.names", "CONTROLLER"));
    }

    /** Replaces Kafka's keys in the sources by options. */
    static KafkaNames translate(OptionTable table, Map<String, OptionSource> sources, List<String> problems) {
        KafkaNames names = new KafkaNames(sources);
        names.written.forEach((key, source) -> {
            try {
                if (key.equals("listeners") || key.equals("advertised.listeners")) {
                    names.translateListeners(key, source);
                } else if (table.find(key).isEmpty() && isKafkas(table, key) && names.translate(key, source)) {
                    sources.remove(key);
                }
            } catch (IllegalArgumentException refused) {
                sources.remove(key);
                problems.add(source.where() + ": " + key + ": " + refused.getMessage());
            }
        });
        return names;
    }

    private static boolean isKafkas(OptionTable table, String key) {
        String setting = KafkaSecurityNames.withoutListener(key);
        return ALL.contains(setting) || table.find(setting).isPresent();
    }

    /** The keys and values as the user gave them. */
    Map<String, OptionSource> written() {
        return written;
    }

    /** Whether the key is one of Kafka's for security or listeners, whose values are often written on several lines. */
    static boolean mayContinue(String key) {
        return SECURITY.matcher(key).matches() || key.matches("(advertised\\.)?listeners|listener\\..+");
    }

    /** False if the key is not Kafka's. */
    private boolean translate(String key, OptionSource source) {
        switch (key) {
            case "log.dir", "log.dirs" -> directories(key, source);
            case "offsets.retention.minutes" -> offsetsRetention(source);
            case "connections.max.idle.ms" -> idleTimeout(source);
            case "controller.quorum.voters", "controller.quorum.bootstrap.servers" -> quorum(key, source);
            default -> {
                return simple(key, source);
            }
        }
        return true;
    }

    private boolean simple(String key, OptionSource source) {
        if (SAME.containsKey(key)) {
            set(SAME.get(key), source.text(), source);
            return true;
        }
        KafkaSecurityNames.Result translated =
                securityNames.translate(key, (option, value) -> set(option, value, source));
        if (translated != KafkaSecurityNames.Result.UNKNOWN) {
            return translated == KafkaSecurityNames.Result.TRANSLATED || withoutEffect.add(key);
        }
        boolean security = SECURITY.matcher(key).matches();
        if (security && !source.text().isEmpty() && !source.text().equalsIgnoreCase("PLAINTEXT")) {
            throw unprotected();
        }
        if (key.equals("zookeeper.connect") && !written.containsKey("quorum.voters")) {
            remarks.add("There is no ZooKeeper: without quorum.voters this node is a cluster of its own.");
        }
        return (security || KafkaGuarantees.KEYS.contains(key) || KafkaKeys.isHarmless(key, source.text()))
                && withoutEffect.add(key);
    }

    ClientListeners listeners() {
        return listeners;
    }

    private void translateListeners(String key, OptionSource source) {
        List<KafkaListener> all = KafkaListener.parseAll(source.text());
        if (!hasTls()
                && all.stream().anyMatch(listener -> listener.isSecured(text("listener.security.protocol.map", "")))) {
            throw unprotected();
        }
        List<KafkaListener> clients = forClients(all);
        listeners.check(clients);
        all.stream()
                .filter(listener -> !clients.contains(listener))
                .forEach(listener -> withoutEffect.add(key + " (only " + listener.name() + ")"));
        if (key.equals("listeners") || !written.containsKey("listeners")) {
            listeners.defaultBound().ifPresent(listener -> listen(listener, source));
        }
        if (key.equals("advertised.listeners")) {
            if (clients.stream().anyMatch(KafkaListener::isWildcard)) {
                throw new IllegalArgumentException(
                        "clients cannot connect to a wildcard address; write a host that they can reach");
            }
            listeners.defaultAdvertised().ifPresent(listener -> advertise(listener, source));
        }
    }

    private List<KafkaListener> forClients(List<KafkaListener> all) {
        return all.stream().filter(listener -> !isController(listener.name())).toList();
    }

    /** The client listeners of a key. If it is malformed, that is reported on its own line. */
    private List<KafkaListener> listenersOf(String key) {
        try {
            return forClients(KafkaListener.parseAll(text(key, "")));
        } catch (IllegalArgumentException absentOrMalformed) {
            return List.of();
        }
    }

    private void listen(KafkaListener listener, OptionSource source) {
        set("client.port", Integer.toString(listener.port()), source);
        int port = listener.port();
        for (String following : List.of("node.port", "raft.port", "http.port")) {
            do {
                port++;
            } while (listeners.binds(port));
            setDefault(following, Integer.toString(port), source);
        }
        if (!listener.host().isEmpty()) {
            set("bind.address", listener.host(), source);
        } else if (text("allow.plaintext", "").equalsIgnoreCase("true") || hasTls()) {
            setDefault("bind.address", "0.0.0.0", source);
        } else if (!written.containsKey("bind.address")) {
            remarks.add("A listener without a host listens on loopback only, unless allow.plaintext=true.");
        }
    }

    private void advertise(KafkaListener listener, OptionSource source) {
        Optional<KafkaListener> bound = listeners.defaultBound();
        if (!listener.host().isEmpty()) {
            set("advertised.host", listener.host(), source);
            if (!listener.isLoopback()
                    && bound.stream().allMatch(own -> own.host().isEmpty())) {
                setDefault("bind.address", "0.0.0.0", source);
            }
        }
        // An equal port is left to follow client.port, which may be overridden.
        if (bound.stream().noneMatch(own -> own.port() == listener.port())) {
            set("advertised.port", Integer.toString(listener.port()), source);
        }
    }

    private void offsetsRetention(OptionSource source) {
        long minutes = Quantity.COUNT.tryParse(source.text()).orElse(0);
        if (minutes < 1 || minutes > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "'" + source.text() + "' is not allowed; write 1 to " + Integer.MAX_VALUE + " minutes");
        }
        set("offsets.retention.ms", minutes + "m", source);
    }

    private void idleTimeout(OptionSource source) {
        long ms = source.text().equals("-1")
                ? Long.MAX_VALUE
                : Quantity.COUNT.tryParse(source.text()).orElse(0);
        if (ms < LimitOptions.IDLE_MS_MIN) {
            throw new IllegalArgumentException("'" + source.text() + "' is not allowed; write "
                    + LimitOptions.IDLE_MS_MIN + " or more milliseconds, or -1 for no limit");
        }
        set(LimitOptions.CONNECTION_IDLE_MAX.name(), Long.toString(ms), source);
    }

    private void directories(String key, OptionSource source) {
        if (key.equals("log.dir") && written.containsKey("log.dirs")) {
            withoutEffect.add(key);
            return;
        }
        List<Path> directories = OptionTypes.directories().parse(source.text());
        if (!set("data.dir", directories.get(0).toString(), source)) {
            return;
        }
        for (Path directory : directories) {
            if (Files.exists(directory.resolve("meta.properties"))) {
                throw new IllegalArgumentException(directory
                        + " holds Kafka's data (meta.properties), which Lograft cannot read; choose another directory");
            }
        }
        if (directories.size() > 1) {
            set(
                    "data.dirs",
                    directories.stream()
                            .map(directory -> directory.resolve("data").toString())
                            .collect(Collectors.joining(",")),
                    source);
        }
    }

    private void quorum(String key, OptionSource source) {
        String self = Pattern.quote(text("node.id", text("broker.id", "1"))) + "@[^,]+";
        boolean alone = source.text().matches(self + "|(localhost|127\\.0\\.0\\.1):\\d+")
                && Values.keyword(text("process.roles", "controller")).contains("controller");
        if (!alone && !written.containsKey("quorum.voters")) {
            throw new IllegalArgumentException(
                    "names other nodes, whose Raft ports differ from Kafka's; write quorum.voters=ID@HOST:RAFTPORT,...");
        }
        withoutEffect.add(key);
    }

    /** False if a source of higher precedence sets the option. */
    private boolean set(String option, String value, OptionSource source) {
        OptionSource other = options.get(option);
        if (other != null && other.place().compareTo(source.place()) > 0) {
            return false;
        }
        if (other != null && other.place() == source.place() && !other.text().equals(value)) {
            throw new IllegalArgumentException("means " + option + "=" + value + ", but " + other.where()
                    + " sets it to " + other.text() + "; keep one");
        }
        options.put(option, new OptionSource(value, source.place(), source.where()));
        return true;
    }

    private void setDefault(String option, String value, OptionSource source) {
        options.putIfAbsent(option, new OptionSource(value, source.place(), source.where()));
    }

    private String text(String key, String absent) {
        return written.containsKey(key) ? written.get(key).text() : absent;
    }

    private boolean hasTls() {
        return securityNames.hasTls();
    }

    KafkaSecurityNames security() {
        return securityNames;
    }

    private static IllegalArgumentException unprotected() {
        return new IllegalArgumentException(
                "Kafka's security setting is not supported, or the node has no certificate; use tls.certificate, tls.ca, acl.enable and the oauth options, or those of Kafka's settings that docs/operations/security.md lists");
    }

    /** Lists the keys without effect. */
    Optional<String> notice() {
        List<String> sentences = new ArrayList<>(remarks);
        securityNames.remarks().forEach(sentences::add);
        if (!withoutEffect.isEmpty()) {
            sentences.add(
                    0,
                    "These Kafka settings have no effect: " + String.join(", ", withoutEffect)
                            + ". `lograft config set --cluster` changes cluster settings (docs/coming-from-kafka.md).");
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    /** {@code bind.address} as the user set it, not as the default listener implies it. */
    boolean setsBindAddress() {
        return written.containsKey("bind.address") || written.containsKey("host.name");
    }
}
