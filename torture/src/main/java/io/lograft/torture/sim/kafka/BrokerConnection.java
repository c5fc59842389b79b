package io.lograft.torture.sim.kafka;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Timer;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestUtils;

/** A client's connection to one broker. A request that times out closes it, and all requests in flight are lost with it. */
final class BrokerConnection implements LinkHandler<byte[]> {
    static final int REQUEST_TIMEOUT_MS = 1_500;

    /** Longer than a broker tries to store acknowledgements, so that the worker sees the response after that. */
    private static final int SHARE_FETCH_TIMEOUT_MS = 5_000;

    private record InFlight(
            int correlationId, ApiKeys api, Consumer<ApiMessage> then, Runnable onLost, Timer timeout) {}

    private final ClientHost host;
    private final int broker;
    private final ArrayDeque<InFlight> inFlight = new ArrayDeque<>();
    private final Link<byte[]> link;
    private int lastCorrelationId;
    private boolean closed;

    BrokerConnection(ClientHost host, int broker, Function<LinkHandler<byte[]>, Link<byte[]>> dial) {
        this.host = host;
        this.broker = broker;
        this.link = dial.apply(this);
        send(
                new ApiVersionsRequestData()
                        .setClientSoftwareName("apache-kafka-java")
                        .setClientSoftwareVersion("0"),
                ApiVersionsResponseData.class,
                versions -> {},
                () -> {});
    }

    int broker() {
        return broker;
    }

    int inFlight() {
        return inFlight.size();
    }

    boolean isClosed() {
        return closed;
    }

    /** Calls either {@code then} or {@code onLost}. A lost request may still be executed. */
    <P extends ApiMessage> void send(ApiMessage request, Class<P> responseType, Consumer<P> then, Runnable onLost) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        short version = host.release().version(api);
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey(api.id)
                .setRequestApiVersion(version)
                .setCorrelationId(++lastCorrelationId)
                .setClientId(host.node().name());
        link.send(RequestUtils.serialize(header, api.requestHeaderVersion(version), request, version)
                .array());
        inFlight.add(new InFlight(
                lastCorrelationId,
                api,
                response -> then.accept(responseType.cast(response)),
                onLost,
                host.loop()
                        .schedule(
                                api == ApiKeys.SHARE_FETCH ? SHARE_FETCH_TIMEOUT_MS : REQUEST_TIMEOUT_MS,
                                this::close)));
    }

    @Override
    public void onMessage(byte[] frame) {
        ByteBuffer bytes = ByteBuffer.wrap(frame);
        int length = bytes.getInt();
        int correlationId = bytes.getInt(Integer.BYTES);
        InFlight oldest = inFlight.poll();
        if (oldest == null || oldest.correlationId() != correlationId) {
            throw host.violated(
                    "ResponsesInOrder",
                    "broker " + broker + " answered request " + correlationId + " instead of "
                            + (oldest == null ? "none" : oldest.correlationId()));
        }
        oldest.timeout().cancel();
        ApiKeys api = oldest.api();
        short version = host.release().version(api);
        ByteBufferAccessor reader = new ByteBufferAccessor(bytes);
        new ResponseHeaderData().read(reader, api.responseHeaderVersion(version));
        ApiMessage response = api.messageType.newResponse();
        response.read(reader, version);
        if (bytes.hasRemaining() || length != frame.length - Integer.BYTES) {
            throw host.violated(
                    "NoFatalError",
                    "a frame of " + frame.length + " bytes announces " + length + ", and " + bytes.remaining()
                            + " follow its " + api + " response");
        }
        oldest.then().accept(response);
    }

    /** A real client sees only the disconnect. The cause tells a fault from a request that the broker could not handle. */
    @Override
    public void onClosed(Closed cause) {
        if (cause.code() != ErrorCode.UNREACHABLE && cause.code() != ErrorCode.NOT_READY) {
            throw host.violated("NoFatalError", "broker " + broker + " closed the connection: " + cause);
        }
        close();
    }

    void close() {
        closed = true;
        link.close();
        while (!inFlight.isEmpty()) {
            InFlight lost = inFlight.remove();
            lost.timeout().cancel();
            lost.onLost().run();
        }
    }
}
