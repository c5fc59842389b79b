package io.lograft.dataplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.StreamType;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.api.BrokerPeer;
import io.lograft.dataplane.api.ControllerCalls;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.index.IdPages;
import io.lograft.dataplane.replica.Counters;
import io.lograft.dataplane.replica.LargePushes;
import io.lograft.dataplane.replica.ReplicaContext;
import io.lograft.dataplane.replication.FollowerLink;
import io.lograft.proto.internal.v1.ReplicateResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A connection to a node that leads nothing yet; whatever is followed is tried by the simulations. */
class FollowerLinkTest {
    private static final int SELF = 2;
    private static final int OTHER = 1;
    private static final Address ADDRESS = new Address("other", 1);

    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimNode node = new SimNode(scheduler, "broker");
    private final EventLoop loop = node.newDataLoop("data");
    private final OpenedLinks net = new OpenedLinks();
    private ReplicaContext context;
    private FollowerLink link;

    @BeforeEach
    void followNothing() {
        context = new ReplicaContext(
                DataPlaneOptions.of(SELF),
                loop,
                new MemoryStore(node, new MemoryStore.Medium(node.rng("medium"))),
                new Silence(),
                () -> loop.clock().monotonicMs(),
                id -> LeaderHint.UNKNOWN,
                new Counters(),
                new LargePushes(),
                new IdPages(1 << 20));
        link = new FollowerLink(context, net, OTHER);
    }

    @Test
    void whoeverMayLeadIsConnectedToAtOnce() {
        learn(true);
        assertEquals(0, net.open);
        standBy();
        learn(true);
        assertEquals(1, net.open);
        scheduler.runFor(1_000);
        assertEquals(1, net.open);
    }

    @Test
    void aPauseOfThisNodeIsNotTheLeadersSilence() {
        standBy();
        learn(true);
        Object first = net.handler;
        node.pause();
        scheduler.runFor(5_000);
        node.resume();
        scheduler.runFor(600);
        assertEquals(1, net.open);
        assertSame(first, net.handler);
        scheduler.runFor(3_000);
        assertNotSame(first, net.handler);
    }

    @Test
    void aConnectionThatIsStoodByIsMadeAnew() {
        standBy();
        learn(true);
        loop.execute(() -> net.handler.onClosed(new Closed(ErrorCode.UNREACHABLE, false, "gone")));
        scheduler.runFor(1_000);
        assertEquals(2, net.open);
    }

    @Test
    void whoeverIsOutOfServiceIsLeftAlone() {
        standBy();
        learn(false);
        assertEquals(0, net.open);
        learn(true);
        assertEquals(1, net.open);
    }

    @Test
    @SuppressWarnings("unchecked") // The link opens only replication streams.
    void aLargeBatchOnASlowNetworkIsNotTakenForSilence() {
        standBy();
        learn(true);
        loop.execute(() -> ((LinkHandler<ReplicateResponse>) net.handler)
                .onMessage(ReplicateResponse.newBuilder()
                        .setNextMessageBytes(60_000_000)
                        .build()));
        scheduler.runFor(60_000);
        assertEquals(1, net.open);
        scheduler.runFor(3_000);
        assertEquals(2, net.open);
    }

    private void standBy() {
        loop.execute(link::standBy);
        scheduler.runFor(1);
    }

    private void learn(boolean eligible) {
        loop.execute(() -> {
            context.setPeers(Map.of(OTHER, new BrokerPeer(OTHER, 5, ADDRESS, ADDRESS, Set.of(), eligible)));
            link.onPeers();
        });
        scheduler.runFor(1);
    }

    private static final class OpenedLinks implements Net {
        private int open;
        private LinkHandler<?> handler;

        @Override
        public <Q, P> Link<Q> open(Address peer, StreamType<Q, P> type, LinkHandler<P> opened, EventLoop loop) {
            open++;
            handler = opened;
            return new UnconnectedLink<>();
        }

        @Override
        public <Q, P> void call(
                Address peer, CallType<Q, P> type, Q request, long timeoutMs, EventLoop loop, CallHandler<P> answer) {
            throw new UnsupportedOperationException("a follower makes no calls");
        }
    }

    private static final class Silence implements ControllerCalls {
        @Override
        public void alterPartition(IsrProposal proposal, ProposalCallback callback) {}

        @Override
        public void report(List<ReplicaHealth> replicas) {}
    }
}
