package io.lograft.server.security;

import io.lograft.base.LograftException;
import io.lograft.features.api.option.Option;
import io.lograft.security.tls.KeyFile;
import io.lograft.security.tls.KeyMaterial;
import io.lograft.security.tls.ServedHosts;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsFiles;
import io.lograft.security.tls.TlsReloader;
import io.lograft.server.options.ListenerKeyStore;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.SecurityOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The TLS files that a node's options name, for the node and for single listeners. */
final class NodeCertificates {
    private final Tls tls;
    private final Map<String, Tls> ofListeners = new TreeMap<>();
    private final TlsReloader reloader;

    /** A {@link LograftException} names a file that cannot be used. */
    NodeCertificates(NodeOptions options) {
        Supplier<String> store =
                () -> password(options, SecurityOptions.PASSWORD_FILE).orElse("");
        Supplier<String> key =
                () -> password(options, SecurityOptions.KEY_PASSWORD_FILE).orElseGet(store);
        // Kafka's key store password does not apply to the trust store.
        Supplier<String> ca = () -> password(options, SecurityOptions.CA_PASSWORD_FILE)
                .orElseGet(() -> options.file(SecurityOptions.PASSWORD_FILE).isPresent() ? store.get() : "");
        Function<Path, KeyFile> own =
                path -> KeyFile.of(path).withPassword(store).withKeyPassword(key);
        TlsFiles files = new TlsFiles(
                KeyFile.of(options.file(SecurityOptions.CA).orElseThrow()).withPassword(ca),
                options.file(SecurityOptions.CERTIFICATE).map(own).orElseThrow(),
                options.file(SecurityOptions.KEY).map(own).orElse(null));
        Map<String, ListenerKeyStore> keyStores = SecurityOptions.keyStores(options);
        Map<String, String> hosts = listenerHosts(options);
        List<String> ofNode = new ArrayList<>(List.of(options.nodeAddress().host()));
        options.voters()
                .find(options.nodeId().value())
                .ifPresent(voter -> ofNode.add(voter.raft().host()));
        hosts.forEach((listener, host) -> {
            if (!keyStores.containsKey(listener)) {
                ofNode.add(host);
            }
        });
        Consumer<KeyMaterial> asNode =
                material -> material.checkAsNode(files, options.get(SecurityOptions.NODE_SUBJECT));
        this.tls = Tls.load(files, asNode.andThen(ServedHosts.advertised(files, ofNode)));
        keyStores.forEach((listener, keys) -> {
            KeyFile file = KeyFile.of(keys.file()).withPassword(keys::password).withKeyPassword(keys::keyPassword);
            TlsFiles ofListener = new TlsFiles(files.ca(), file, null);
            List<String> host = Stream.ofNullable(hosts.get(listener)).toList();
            ofListeners.put(listener, Tls.load(ofListener, ServedHosts.advertised(ofListener, host)));
        });
        this.reloader = new TlsReloader(all());
    }

    /** The advertised host of each client listener. Behind a proxy, clients verify the proxy's certificate instead. */
    private static Map<String, String> listenerHosts(NodeOptions options) {
        Map<String, String> hosts = new TreeMap<>();
        hosts.put(SecurityOptions.CLIENT_PORT, options.clientAddress().host());
        options.namedListeners()
                .forEach(listener ->
                        hosts.put(listener.name(), listener.advertised().host()));
        hosts.keySet().removeIf(listener -> SecurityOptions.isProxied(options, listener));
        return hosts;
    }

    private static Optional<String> password(NodeOptions options, Option<Path> option) {
        return options.file(option)
                .map(file -> KeyFile.readPassword(option.name(), file))
                .or(() -> SecurityOptions.inlinePassword(options, option));
    }

    Tls tls() {
        return tls;
    }

    /** For a port that is named as for {@link SecurityOptions#logins}. */
    Tls tls(String listener) {
        return ofListeners.getOrDefault(listener, tls);
    }

    /** The node's, and those of listeners that have their own. */
    List<Tls> all() {
        return Stream.concat(Stream.of(tls), ofListeners.values().stream()).toList();
    }

    boolean isStale() {
        return reloader.isStale();
    }

    void start() {
        reloader.start();
    }

    void close() {
        reloader.close();
    }
}
