package io.lograft.server.options;

import static io.lograft.features.api.option.Option.fixed;
import static io.lograft.features.api.option.Option.liveInteger;

import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.metadata.op.NodeConfigs;
import io.lograft.proto.batch.BatchSizes;
import java.util.List;
import java.util.Map;

/** What one node lets its peers take. */
public final class LimitOptions {
    public static final Option<Integer> CONNECTIONS_MAX = liveInteger(NodeConfigs.CONNECTIONS_MAX);
    public static final Option<Integer> CONNECTIONS_PER_IP_MAX = liveInteger(NodeConfigs.CONNECTIONS_PER_IP_MAX);
    public static final Option<Map<String, Integer>> CONNECTIONS_PER_IP_OVERRIDES = Option.derived(
            "max.connections.per.ip.overrides",
            OptionTypes.numbersByHost(),
            "none",
            "Hosts whose own limit of client connections replaces connections.per.ip.max. Names are resolved at start.");
    static final long IDLE_MS_MIN = 1_000;
    public static final Option<Long> CONNECTION_IDLE_MAX = fixed(
            "connection.idle.max.ms",
            OptionTypes.millis(IDLE_MS_MIN, Long.MAX_VALUE),
            "600000",
            "Close a connection that has had no calls for this long.");
    public static final Option<Integer> CALLS_PER_CONNECTION_MAX = fixed(
            "calls.per.connection.max",
            OptionTypes.integer(1, 10_000),
            "1000",
            "Maximum open calls and streams per connection.");
    public static final Option<Long> MESSAGE_BYTES_MAX = Option.derived(
            "message.bytes.max",
            OptionTypes.bytes(2 << 20, BatchSizes.BYTES_MAX + BatchSizes.ENVELOPE_BYTES),
            "1 MiB more than the largest batch that the heap allows, 9 to 65 MiB",
            "Maximum size of an incoming gRPC message. Clients "
                    + "combine batches for several partitions into messages of up to 1 MiB.");
    public static final Option<Long> IN_FLIGHT_BYTES_MAX = Option.livePool(NodeConfigs.IN_FLIGHT_BYTES_MAX);
    public static final Option<Long> UNFINISHED_BYTES_MAX = Option.pool(
            "unfinished.bytes.max",
            8 << 20,
            16L << 30,
            "Memory for requests that a port is receiving. Further requests wait, and a request that stalls meanwhile is ended.");

    public static final Option<Long> RESPONSE_BYTES_MAX = Option.pool(
            "response.bytes.max",
            8 << 20,
            16L << 30,
            "Memory for fetch reads and for responses that clients have not read. Further reads wait, and a client that stops reading meanwhile is disconnected.");

    public static final Option<Long> CONNECTION_STATE_BYTES_MAX = Option.pool(
            "connection.state.bytes.max",
            1 << 20,
            16L << 30,
            "Memory for the connections (8 KiB each, or 48 KiB with TLS), calls (4 KiB) and fetch subscriptions (512 bytes) of clients. New connections are refused above three quarters of it.");

    public static final Option<Long> PRODUCER_STATE_BYTES_MAX = Option.pool(
            "producer.state.bytes.max",
            1 << 20,
            16L << 30,
            "Memory for the sequence numbers of idempotent producers. Above it, the producers that have been idle longest are evicted.");

    public static final Option<Long> MESSAGE_ID_BYTES_MAX = Option.pool(
            "message.id.bytes.max",
            2 << 20,
            1L << 40,
            "Direct memory for the message IDs of the node's replicas, about 50 bytes each. When it is full, records with new IDs wait until older ones expire.");

    public static final Option<Long> PRODUCER_ID_EXPIRATION = fixed(
            "producer.id.expiration.ms",
            OptionTypes.millis(1_000, 365 * 86_400_000L),
            "86400000",
            "A partition's state for an idempotent producer expires this long after its last write. Keep "
                    + "it above the clients' delivery.timeout.ms.");

    public static final Option<Long> GATEWAY_BYTES_MAX = Option.pool(
            "gateway.bytes.max",
            16 << 20,
            16L << 30,
            "Gateway buffer limit. Applies separately to published records awaiting acknowledgement and "
                    + "to fetched records awaiting delivery.");

    static final OptionSection SECTION = new OptionSection(
            "Limits",
            List.of(
                    CONNECTIONS_MAX,
                    CONNECTIONS_PER_IP_MAX,
                    CONNECTIONS_PER_IP_OVERRIDES,
                    CONNECTION_IDLE_MAX,
                    CALLS_PER_CONNECTION_MAX,
                    MESSAGE_BYTES_MAX,
                    IN_FLIGHT_BYTES_MAX,
                    UNFINISHED_BYTES_MAX,
                    RESPONSE_BYTES_MAX,
                    CONNECTION_STATE_BYTES_MAX,
                    PRODUCER_STATE_BYTES_MAX,
                    PRODUCER_ID_EXPIRATION,
                    MESSAGE_ID_BYTES_MAX,
                    GATEWAY_BYTES_MAX));

    private LimitOptions() {}

    public static long messageBytesMax(NodeOptions options) {
        return options.find(MESSAGE_BYTES_MAX)
                .orElse((long) options.machine().batchBytesMax() + BatchSizes.ENVELOPE_BYTES);
    }
}
