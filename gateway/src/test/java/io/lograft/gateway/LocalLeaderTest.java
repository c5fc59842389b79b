package io.lograft.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.UnsafeByteOperations;
import io.lograft.base.Address;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.Peer;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNetwork;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.proto.Payloads;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.FetchData;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.FetchResponse;
import io.lograft.proto.v1.PartitionBatch;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Streams of a gateway to its own node. Nobody listens on the network. */
class LocalLeaderTest {
    private static final Address SELF = new Address("node-1", 9093);

    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimNode node = new SimNode(scheduler, "node-1");
    private final SimLoop loop = node.newDataLoop("data");
    private final NodeMemory memory = new NodeMemory(4 << 20, 4 << 20, 4 << 20, 1 << 20);
    private final MemoryPool requestPool = memory.forwardedRequests().messages();
    private final Side<ProduceRequest, ProduceResponse> leader = new Side<>();
    private final Side<ProduceResponse, ProduceRequest> producer = new Side<>();
    private final Side<FetchRequest, FetchResponse> source = new Side<>();
    private final Side<FetchResponse, FetchRequest> consumer = new Side<>();
    private final Net net = new LocalLeader(
                    SELF,
                    (link, peer, on) -> leader.accept(link, peer),
                    (link, peer, on) -> source.accept(link, peer),
                    memory,
                    (principal, subject, host) -> new SimNetwork(scheduler, message -> 0).net(node))
            .onBehalfOf("ada", "CN=ada", "10.0.0.7");

    @AfterEach
    void nothingStaysCharged() {
        run(() -> List.of(producer, consumer).forEach(Side::close));
        assertEquals(0, requestPool.usedBytes() + requestPool.waiters());
        assertEquals(0, memory.responses().usedBytes());
        assertEquals(0, memory.connections().bytesInFlight());
    }

    @Test
    void theLeaderSeesTheCallerAndGetsABatchOfItsOwn() {
        byte[] batch = new byte[100];
        openProduce();
        run(() -> producer.link.send(request(batch)));

        assertEquals("ada", leader.peer.principal());
        assertEquals("CN=ada", leader.peer.subject());
        assertEquals("10.0.0.7", leader.peer.host());
        Payloads.arrayOf(leader.heard.get(0).getBatches(0).getBatch()).put(0, (byte) 1);
        assertEquals(0, batch[0]);
    }

    @Test
    void otherNodesAreReachedOverTheNetwork() {
        run(() -> producer.link = net.open(new Address("node-2", 9093), Rpc.PRODUCE, producer, loop));
        scheduler.runFor(5_000);
        assertNull(leader.peer);
        assertEquals(ErrorCode.UNREACHABLE, producer.closed.code());
    }

    @Test
    void aLeaderThatStopsReadingKeepsItsRequestChargedAndHoldsTheProducerBack() {
        openProduce();
        leader.onHeard = () -> leader.link.setReading(false);
        run(() -> List.of(1, 2, 3).forEach(i -> producer.link.send(request(new byte[600_000]))));
        assertEquals(1, leader.heard.size());
        assertEquals(leader.heard.get(0).getSerializedSize(), requestPool.usedBytes());
        assertFalse(producer.link.isReady());

        leader.onHeard = () -> {};
        run(() -> leader.link.setReading(true));
        assertEquals(3, leader.heard.size());
        assertEquals(0, requestPool.usedBytes());
        assertTrue(producer.link.isReady());
        assertEquals(1, producer.readies);
    }

    @Test
    void aLargeRequestWaitsForMemoryAndAClosedStreamStopsWaiting() {
        MemoryPool.Reservation others = requestPool.newReservation();
        others.charge(8 << 20);
        openProduce();
        run(() -> producer.link.send(request(new byte[100_000])));
        assertEquals(0, leader.heard.size());
        run(others::release);
        assertEquals(1, leader.heard.size());

        others.charge(8 << 20);
        run(() -> producer.link.send(request(new byte[100_000])));
        run(producer::close);
        others.release();
        assertEquals(ErrorCode.NONE, leader.closed.code());
        assertNull(producer.closed);
    }

    @Test
    void aResponseIsChargedAndSurvivesItsBufferAndTheEndOfTheStream() {
        byte[] buffer = {7};
        run(() -> consumer.link = net.open(SELF, Rpc.FETCH, consumer, loop));
        run(() -> {
            source.link.send(FetchResponse.newBuilder()
                    .addData(FetchData.newBuilder().setBatches(UnsafeByteOperations.unsafeWrap(buffer)))
                    .build());
            source.link.afterSent(() -> buffer[0] = 0);
            assertTrue(memory.responses().usedBytes() > 0);
            source.link.closeWithError(ErrorCode.INVALID_REQUEST, "refused");
        });
        assertEquals(0, buffer[0]);
        assertEquals(7, consumer.heard.get(0).getData(0).getBatches().byteAt(0));
        assertEquals(ErrorCode.INVALID_REQUEST, consumer.closed.code());
        assertNull(source.closed);
    }

    @Test
    void aStreamIsRefusedWhenConnectionsTakeAllTheirMemory() {
        memory.connections().take(1 << 20);
        openProduce();
        memory.connections().release(1 << 20);
        assertNull(leader.peer);
        assertEquals(ErrorCode.THROTTLED, producer.closed.code());
    }

    private void openProduce() {
        run(() -> producer.link = net.open(SELF, Rpc.PRODUCE, producer, loop));
    }

    private void run(Runnable task) {
        loop.execute(task);
        scheduler.runFor(100);
    }

    private static ProduceRequest request(byte[] batch) {
        return ProduceRequest.newBuilder()
                .addBatches(PartitionBatch.newBuilder().setBatch(UnsafeByteOperations.unsafeWrap(batch)))
                .build();
    }

    private static final class Side<I, O> implements LinkHandler<I> {
        final List<I> heard = new ArrayList<>();
        Runnable onHeard = () -> {};
        Link<O> link;
        Peer peer;
        Closed closed;
        int readies;

        LinkHandler<I> accept(Link<O> own, Peer from) {
            link = own;
            peer = from;
            return this;
        }

        void close() {
            if (link != null) {
                link.close();
            }
        }

        @Override
        public void onMessage(I message) {
            heard.add(message);
            onHeard.run();
        }

        @Override
        public void onReady() {
            readies++;
        }

        @Override
        public void onClosed(Closed cause) {
            assertNull(closed);
            closed = cause;
        }
    }
}
