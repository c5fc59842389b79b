package io.lograft.testkit.cluster;

import io.lograft.security.Secrets;
import io.lograft.security.tls.TlsMode;
import io.lograft.testkit.tls.ClusterKeys;
import io.lograft.testkit.tls.NodePages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Whether a cluster's nodes and clients use TLS, and with which keys. Both start in plaintext. Changed by one thread. */
@NullMarked
public final class ClusterSecurity {
    /** The password user of the checked load. */
    public static final String LOAD_USER = "load";

    private final Path directory;
    private final String loadPassword = HexFormat.of().formatHex(Secrets.bytes(16));
    private @Nullable ClusterKeys keys;
    private @Nullable TlsMode mode;
    private volatile boolean clientsUseTls;
    private volatile NodePages pages = NodePages.PLAINTEXT;

    ClusterSecurity(Path directory) {
        this.directory = directory;
    }

    void useKeys(ClusterKeys shared) {
        keys = shared;
    }

    void setMode(TlsMode next) throws IOException {
        if (keys == null) {
            keys = new ClusterKeys(directory);
        }
        mode = next;
    }

    /** Affects the clients that are created later. */
    public void moveClientsToTls() {
        pages = new NodePages(keys().tls(ClusterKeys.ADMIN));
        clientsUseTls = true;
    }

    public boolean clientsUseTls() {
        return clientsUseTls;
    }

    /** Only once the nodes are configured for TLS. */
    public ClusterKeys keys() {
        return Objects.requireNonNull(keys, "the cluster has no TLS");
    }

    /** Writes or replaces the node's certificate file. */
    public X509Certificate issue(NodeProcess node) throws IOException {
        return keys().issueNode(name(node), node.host().address());
    }

    private static String name(NodeProcess node) {
        return "node-" + node.id();
    }

    Map<String, String> nodeOptions(NodeProcess node) throws IOException {
        if (mode == null) {
            // Nobody else reaches these addresses.
            return Map.of("allow.plaintext", "true");
        }
        if (!Files.exists(keys().file(name(node)))) {
            issue(node);
        }
        Map<String, String> options = new TreeMap<>(keys().nodeOptions(name(node)));
        options.put("tls.mode", mode.name().toLowerCase(Locale.ROOT));
        options.put("acl.enable", Boolean.toString(mode == TlsMode.REQUIRE));
        options.put("allow.plaintext", Boolean.toString(mode != TlsMode.REQUIRE));
        return options;
    }

    public String loadPassword() {
        return loadPassword;
    }

    Map<String, String> adminLogin() {
        return clientsUseTls ? keys().certificateLogin(ClusterKeys.ADMIN) : Map.of();
    }

    Map<String, String> loadLogin() {
        return clientsUseTls ? keys().passwordLogin(LOAD_USER, loadPassword) : Map.of();
    }

    NodePages pages() {
        return pages;
    }
}
