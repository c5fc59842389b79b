package io.lograft.broker.memory;

import io.lograft.base.ReadBuffers;
import io.lograft.proto.batch.BatchSizes;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/** The pools of one node's request paths. Produce and fetch requests cannot use the two cluster pools. Thread-safe. */
public final class NodeMemory {
    private final ReceiveMemory clientRequests;
    private final ReceiveMemory forwardedRequests;
    private final ReceiveMemory clusterRequests;
    private final MemoryPool responses;
    private final ReadBuffers directReads;
    private final ReadBuffers heapReads;
    private final MemoryPool subscriberResponses;
    private final MemoryPool clusterResponses;
    private final MemoryPool produce;
    private final InFlightBudget connections;
    private final AtomicInteger fetchers = new AtomicInteger();

    private final int batchBytesMax;

    public NodeMemory(long requestBytes, long responseBytes, long produceBytes, long connectionBytes) {
        this(requestBytes, responseBytes, produceBytes, connectionBytes, BatchSizes.BYTES_PORTABLE);
    }

    public NodeMemory(
            long requestBytes, long responseBytes, long produceBytes, long connectionBytes, int batchBytesMax) {
        this.batchBytesMax = batchBytesMax;
        this.clientRequests = ReceiveMemory.of(requestBytes);
        this.forwardedRequests = ReceiveMemory.of(requestBytes);
        this.clusterRequests = ReceiveMemory.of(requestBytes / 2);
        this.responses = new MemoryPool(responseBytes);
        this.directReads = new ReadBuffers(responseBytes / 2, ByteBuffer::allocateDirect);
        this.heapReads = new ReadBuffers(responseBytes / 4, ByteBuffer::allocate);
        this.subscriberResponses = new MemoryPool(responseBytes / 2);
        this.clusterResponses = new MemoryPool(responseBytes);
        this.produce = new MemoryPool(produceBytes);
        this.connections = new InFlightBudget(connectionBytes);
    }

    /** The largest batch for which the node has memory. */
    public int batchBytesMax() {
        return batchBytesMax;
    }

    /** Requests on the client port. */
    public ReceiveMemory clientRequests() {
        return clientRequests;
    }

    /** Requests of gateways on the node port. Client requests wait for these, so the two cannot share a pool. */
    public ReceiveMemory forwardedRequests() {
        return forwardedRequests;
    }

    /** Requests of replication, heartbeats and metadata. */
    public ReceiveMemory clusterRequests() {
        return clusterRequests;
    }

    /** Fetch reads, and responses until they are written to the socket. */
    public MemoryPool responses() {
        return responses;
    }

    /** For reads that go to a socket as they are. A buffer in use is also reserved in {@link #responses}. */
    public ReadBuffers directReads() {
        return directReads;
    }

    /** As {@link #directReads}, for links that copy or parse what was read. */
    public ReadBuffers heapReads() {
        return heapReads;
    }

    /** The number of fetch streams and sessions that share {@link #responses}. */
    public AtomicInteger fetchers() {
        return fetchers;
    }

    /** Responses to gateway subscribers. These wait for fetches, so the two cannot share a pool. */
    public MemoryPool subscriberResponses() {
        return subscriberResponses;
    }

    /** Responses of replication, heartbeats and metadata. Their own windows bound them; they are never refused. */
    public MemoryPool clusterResponses() {
        return clusterResponses;
    }

    /** Produced batches until they are acknowledged. */
    public MemoryPool produce() {
        return produce;
    }

    /** The estimated state of clients' connections, calls and fetch subscriptions. */
    public InFlightBudget connections() {
        return connections;
    }

    /** Charges a new connection, if that leaves a quarter of {@link #connections} for the requests of the admitted ones. */
    public boolean admitConnection(int bytes) {
        return connections.bytesInFlight() + bytes <= connections.bytesMax() / 4 * 3 && connections.tryTake(bytes);
    }

    /** The error text for something that does not fit into {@link #connections}. */
    public String connectionsFull() {
        return "open connections, calls and fetch subscriptions take " + connections.bytesInFlight()
                + " bytes of connection.state.bytes.max=" + connections.bytesMax()
                + "; retry later, close unused clients, or give the node a larger heap";
    }
}
