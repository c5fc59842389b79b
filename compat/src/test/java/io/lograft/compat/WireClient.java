package io.lograft.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.security.ClientSecurity;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** Sends single requests of any version over one connection, as Kafka's own classes write and read them. */
public final class WireClient implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream in;
    private final ArrayDeque<RequestHeader> sent = new ArrayDeque<>();
    private int correlationId;

    /** Connects to the first of the servers. */
    public WireClient(String servers) throws IOException {
        this(servers, ClientSecurity.PLAINTEXT);
    }

    /** Uses the TLS settings of {@code security}, and no SASL. */
    public WireClient(String servers, ClientSecurity security) throws IOException {
        URI first = URI.create("kafka://" + servers.split(",", -1)[0]);
        socket = security.tls() == null
                ? new Socket(first.getHost(), first.getPort())
                : security.tls().context().getSocketFactory().createSocket(first.getHost(), first.getPort());
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    public <P extends ApiMessage> P call(ApiMessage request, int version, Class<P> response) throws IOException {
        send(request, version);
        return receive(response);
    }

    /** Does not wait for the response. */
    public void send(ApiMessage request, int version) throws IOException {
        RequestHeader header = header(request, version, ++correlationId);
        if (!(request instanceof ProduceRequestData produce && produce.acks() == 0)) {
            sent.add(header);
        }
        write(frame(request, version, correlationId));
    }

    /** The bytes of a request, with their length prefix. */
    public static byte[] frame(ApiMessage request, int version, int correlationId) {
        RequestHeader header = header(request, version, correlationId);
        ByteBuffer body = RequestUtils.serialize(header.data(), header.headerVersion(), request, (short) version);
        return ByteBuffer.allocate(Integer.BYTES + body.remaining())
                .putInt(body.remaining())
                .put(body)
                .array();
    }

    private static RequestHeader header(ApiMessage request, int version, int correlationId) {
        return new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, "wire", correlationId);
    }

    public void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** The response to the oldest request. */
    public <P extends ApiMessage> P receive(Class<P> type) throws IOException {
        RequestHeader request = sent.remove();
        ByteBuffer frame = readFrame();
        ResponseHeader header =
                ResponseHeader.parse(frame, request.apiKey().responseHeaderVersion(request.apiVersion()));
        assertEquals(request.correlationId(), header.correlationId());
        ApiMessage response = request.apiKey().messageType.newResponse();
        response.read(new ByteBufferAccessor(frame), request.apiVersion());
        assertEquals(0, frame.remaining());
        return type.cast(response);
    }

    public ByteBuffer readFrame() throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
