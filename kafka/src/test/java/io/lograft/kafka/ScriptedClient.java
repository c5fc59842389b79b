package io.lograft.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.kafka.wire.Frame;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** One connection to a {@link ScriptedBroker}. Messages pass through Kafka's encoding, and responses must come in order. */
public final class ScriptedClient implements Link<List<ByteBuffer>> {
    private final ScriptedBroker broker;
    private final ArrayDeque<RequestHeader> sent = new ArrayDeque<>();
    private final ArrayDeque<ByteBuffer> received = new ArrayDeque<>();
    private KafkaSession session;
    private int lastCorrelationId;
    private boolean reading = true;
    private Closed closed;

    ScriptedClient(ScriptedBroker broker, Function<Link<List<ByteBuffer>>, KafkaSession> accept) {
        this.broker = broker;
        broker.run(() -> session = accept.apply(this));
    }

    public void request(ApiMessage body, int version) {
        RequestHeader header =
                new RequestHeader(ApiKeys.forId(body.apiKey()), (short) version, "test", ++lastCorrelationId);
        sent.add(header);
        sendFrame(RequestUtils.serialize(header.data(), header.headerVersion(), body, (short) version));
    }

    public void sendFrame(ByteBuffer bytes) {
        assertTrue(reading && closed == null, "the broker does not read");
        MemoryPool.Reservation memory = new MemoryPool(bytes.remaining()).newReservation();
        broker.run(() -> session.onMessage(new Frame(bytes, memory)));
    }

    public <P extends ApiMessage> P call(ApiMessage body, int version, P response) {
        request(body, version);
        return response(response);
    }

    /** Reads the response to the oldest request into the message. */
    public <P extends ApiMessage> P response(P message) {
        RequestHeader header = sent.remove();
        ByteBuffer frame = frame();
        assertEquals(
                header.correlationId(),
                ResponseHeader.parse(frame, header.apiKey().responseHeaderVersion(header.apiVersion()))
                        .correlationId());
        message.read(new ByteBufferAccessor(frame), header.apiVersion());
        return message;
    }

    /** The next frame, without its length. */
    public ByteBuffer frame() {
        assertFalse(received.isEmpty(), () -> "no response; closed: " + closed);
        ByteBuffer frame = received.remove();
        assertEquals(frame.remaining() - Integer.BYTES, frame.getInt());
        return frame;
    }

    public boolean hasResponse() {
        return !received.isEmpty();
    }

    public boolean isRead() {
        return reading;
    }

    /** Why the broker closed the connection, or null. */
    public Closed closed() {
        return closed;
    }

    public void disconnect() {
        broker.run(() -> session.onClosed(Closed.normally()));
    }

    @Override
    public void send(List<ByteBuffer> parts) {
        ByteBuffer frame = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(frame::put);
        received.add(frame.flip());
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void setReading(boolean now) {
        reading = now;
    }

    @Override
    public void close() {
        closed = Closed.normally();
    }

    @Override
    public void closeWithError(ErrorCode code, String message) {
        closed = new Closed(code, false, message);
    }
}
