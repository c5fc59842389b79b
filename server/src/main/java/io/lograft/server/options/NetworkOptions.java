package io.lograft.server.options;

import static io.lograft.features.api.option.Option.derived;
import static io.lograft.features.api.option.Option.fixed;

import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.OptionType;
import io.lograft.features.api.option.OptionTypes;
import java.util.List;

/** Where the node listens, and how it is reached. */
public final class NetworkOptions {
    private static final OptionType<Integer> PORT = OptionTypes.integer(1, 65_535);

    public static final Option<String> ADVERTISED_HOST = derived(
            "advertised.host",
            OptionTypes.host(),
            "bind.address, or the host name if that is a wildcard address",
            "The host that clients and other nodes use to reach this node.");
    public static final Option<Integer> ADVERTISED_PORT = derived(
            "advertised.port",
            PORT,
            "client.port",
            "The port advertised to clients. Set it when a container, NAT or proxy maps client.port to another port.");

    public static final Option<String> BIND_ADDRESS = fixed(
            "bind.address",
            OptionTypes.host(),
            "127.0.0.1",
            "The address that all ports listen on; 0.0.0.0 for all interfaces. A non-loopback address "
                    + "requires TLS or allow.plaintext=true.");
    public static final Option<Boolean> ALLOW_PLAINTEXT = fixed(
            "allow.plaintext",
            OptionTypes.bool(),
            "false",
            "Allow unencrypted, unauthenticated listeners on non-loopback addresses.");
    public static final Option<Integer> CLIENT_PORT =
            fixed("client.port", PORT, "9092", "Port for clients (gRPC and the Kafka protocol).");
    private static final Option<String> LISTENERS = derived(
            "listeners",
            OptionTypes.listeners(),
            "one listener on bind.address and client.port",
            "Named listeners for clients. The inter-broker listener, else the one named PLAINTEXT, else the first, sets bind.address and client.port, and the other three ports default to the next unused ones.");

    private static final Option<String> ADVERTISED_LISTENERS = derived(
            "advertised.listeners",
            OptionTypes.listeners(),
            "the addresses in listeners, with advertised.host for a wildcard",
            "The address advertised to the clients of each listener.");

    public static final Option<Integer> NODE_PORT =
            fixed("node.port", PORT, "9093", "Port for other nodes: sessions, metadata, replication.");
    public static final Option<Integer> RAFT_PORT =
            fixed("raft.port", PORT, "9094", "Port for Raft between the voters of the quorum.");
    public static final Option<Integer> HTTP_PORT =
            fixed("http.port", PORT, "9095", "HTTP port for the web console, schema registry, metrics and health.");
    public static final Option<Integer> DATA_LOOPS = derived(
            "data.loops",
            OptionTypes.integer(1, 64),
            "half the processors, but at most one per 192 MiB of heap",
            "Number of event loop threads for connections and partitions.");

    static final OptionSection SECTION = new OptionSection(
            "Network",
            List.of(
                    ADVERTISED_HOST,
                    ADVERTISED_PORT,
                    BIND_ADDRESS,
                    ALLOW_PLAINTEXT,
                    CLIENT_PORT,
                    LISTENERS,
                    ADVERTISED_LISTENERS,
                    NODE_PORT,
                    RAFT_PORT,
                    HTTP_PORT,
                    DATA_LOOPS));

    private NetworkOptions() {}
}
