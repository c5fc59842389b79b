package io.lograft.torture.sim.kafka;

import io.lograft.base.Address;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.Timer;
import io.lograft.features.links.kafka.Wire;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestUtils;

/** A link's connections to its source, over the simulated network. A request that times out closes its connection. */
public final class SimulatedWire implements Wire {
    private static final int REQUEST_TIMEOUT_MS = 2_000;

    private record Lane(Address broker, boolean waits) {}

    private record InFlight(ApiKeys api, short version, CompletableFuture<ApiMessage> response, Timer timeout) {}

    private final Net net;
    private final EventLoop loop;
    private final boolean oldSource;
    private final Map<Lane, SourceConnection> connections = new LinkedHashMap<>();
    private boolean closed;

    /** An old source is asked in the versions of Kafka 2.4, which has no topic IDs. */
    public SimulatedWire(Net net, EventLoop loop, boolean oldSource) {
        this.net = net;
        this.loop = loop;
        this.oldSource = oldSource;
    }

    @Override
    public CompletableFuture<ApiMessage> send(
            Address broker, ApiMessage request, int oldestVersion, int newestVersion, boolean waits) {
        if (closed) {
            return CompletableFuture.failedFuture(
                    new LograftException(ErrorCode.UNREACHABLE, "the link's connections are closed"));
        }
        return connections
                .computeIfAbsent(new Lane(broker, waits), SourceConnection::new)
                .send(request, (short) (oldSource ? oldestVersion : newestVersion));
    }

    @Override
    public void close() {
        closed = true;
        List.copyOf(connections.values()).forEach(SourceConnection::close);
    }

    private final class SourceConnection implements LinkHandler<byte[]> {
        private final Lane lane;
        private final Link<byte[]> link;
        private final ArrayDeque<InFlight> inFlight = new ArrayDeque<>();

        SourceConnection(Lane lane) {
            this.lane = lane;
            this.link = net.open(lane.broker(), AcceptedConnection.FRAMES, this, loop);
        }

        CompletableFuture<ApiMessage> send(ApiMessage request, short version) {
            ApiKeys api = ApiKeys.forId(request.apiKey());
            RequestHeaderData header = new RequestHeaderData()
                    .setRequestApiKey(api.id)
                    .setRequestApiVersion(version)
                    .setClientId("link");
            link.send(RequestUtils.serialize(header, api.requestHeaderVersion(version), request, version)
                    .array());
            InFlight sent = new InFlight(
                    api, version, new CompletableFuture<>(), loop.schedule(REQUEST_TIMEOUT_MS, this::close));
            inFlight.add(sent);
            return sent.response();
        }

        @Override
        public void onMessage(byte[] frame) {
            InFlight oldest = inFlight.remove();
            oldest.timeout().cancel();
            ByteBufferAccessor reader =
                    new ByteBufferAccessor(ByteBuffer.wrap(frame).position(Integer.BYTES));
            new ResponseHeaderData().read(reader, oldest.api().responseHeaderVersion(oldest.version()));
            ApiMessage response = oldest.api().messageType.newResponse();
            response.read(reader, oldest.version());
            loop.execute(() -> oldest.response().complete(response));
        }

        @Override
        public void onClosed(Closed cause) {
            close();
        }

        void close() {
            connections.remove(lane, this);
            link.close();
            for (InFlight lost : inFlight) {
                lost.timeout().cancel();
                loop.execute(() -> lost.response()
                        .completeExceptionally(
                                new LograftException(ErrorCode.UNREACHABLE, lane.broker() + " did not respond")));
            }
            inFlight.clear();
        }
    }
}
