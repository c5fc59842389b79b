package io.lograft.metadata.session;

import io.lograft.base.CallHandler;
import io.lograft.base.Closed;
import io.lograft.base.EventLoop;
import io.lograft.base.Net;
import io.lograft.base.Version;
import io.lograft.metadata.identity.Voter;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.log.QuorumStatus;
import io.lograft.metadata.op.RegisterBroker;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.IdentityRequest;
import io.lograft.proto.internal.v1.IdentityResponse;
import io.lograft.proto.internal.v1.Register;
import io.lograft.proto.v1.NodeFeatures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Which feature levels the connected nodes know, as each told when it registered; voters that did not, since they may have no
 * role but controller, are asked. No records: a node may come back with another release at any time. Owned by the controller's
 * loop.
 */
final class NodeLevels {
    private static final long ANSWER_MS = 500;

    private final int self;
    private final Net net;
    private final EventLoop loop;
    private final Map<Integer, Told> told = new HashMap<>();

    private record Told(BrokerLink by, NodeFeatures features) {}

    /** @param self id of this node, which need not be a broker */
    NodeLevels(int self, Net net, EventLoop loop) {
        this.self = self;
        this.net = net;
        this.loop = loop;
    }

    void tell(BrokerLink by, Register registration) {
        NodeFeatures features = NodeFeatures.newBuilder()
                .setNodeId(registration.getBrokerId())
                .setConnected(true)
                .setRelease(registration.getRelease())
                .setOldestLevel(RegisterBroker.oldestLevel(registration))
                .setNewestLevel(RegisterBroker.newestLevel(registration))
                .build();
        told.put(registration.getBrokerId(), new Told(by, features));
    }

    /** The stream is over. Does nothing if the node has opened another one since. */
    void forget(BrokerLink by) {
        told.values().removeIf(each -> each.by == by);
    }

    void clear() {
        told.clear();
    }

    /**
     * Asks the voters that did not register. From any thread.
     *
     * @param then on the loop, within half a second: what those say that answered, by id
     */
    void ask(List<Voter> voters, Consumer<Map<Integer, NodeFeatures>> then) {
        loop.run(() -> {
            Map<Integer, NodeFeatures> answers = new HashMap<>();
            List<Voter> strangers = voters.stream()
                    .filter(voter -> voter.id() != self && !told.containsKey(voter.id()))
                    .toList();
            int[] open = {strangers.size()};
            Runnable answered = () -> {
                if (--open[0] == 0) {
                    then.accept(answers);
                }
            };
            if (strangers.isEmpty()) {
                then.accept(answers);
            }
            strangers.forEach(voter -> ask(voter, answers, answered));
        });
    }

    private void ask(Voter voter, Map<Integer, NodeFeatures> answers, Runnable answered) {
        IdentityRequest request = IdentityRequest.getDefaultInstance();
        net.call(voter.node(), Rpc.IDENTITY, request, ANSWER_MS, loop, new CallHandler<IdentityResponse>() {
            @Override
            public void onReply(IdentityResponse reply) {
                if (reply.getSelf().getNodeId() == voter.id()) {
                    answers.put(voter.id(), features(voter.id(), reply));
                }
                answered.run();
            }

            @Override
            public void onFailure(Closed cause) {
                answered.run();
            }
        });
    }

    private static NodeFeatures features(int id, IdentityResponse reply) {
        return NodeFeatures.newBuilder()
                .setNodeId(id)
                .setConnected(true)
                .setRelease(reply.getRelease())
                .setOldestLevel(Math.max(FeatureLevel.OLDEST.number(), reply.getOldestFeatureLevel()))
                .setNewestLevel(Math.max(FeatureLevel.OLDEST.number(), reply.getNewestFeatureLevel()))
                .build();
    }

    /**
     * All brokers and voters, by id.
     *
     * @param asked what {@link #ask} brought
     */
    List<NodeFeatures> nodes(ClusterImage image, QuorumStatus quorum, Map<Integer, NodeFeatures> asked) {
        TreeSet<Integer> ids = new TreeSet<>();
        image.brokers().stream().map(BrokerImage::id).forEach(ids::add);
        quorum.voters().forEach(voter -> ids.add(voter.nodeId()));
        return ids.stream().map(id -> node(id, image.broker(id) != null, asked)).toList();
    }

    private NodeFeatures node(int id, boolean isBroker, Map<Integer, NodeFeatures> asked) {
        Told known = told.get(id);
        if (known != null) {
            return known.features;
        }
        if (isBroker) {
            // Its voter may answer already, but the metadata still has the incarnation of the release before.
            return NodeFeatures.newBuilder().setNodeId(id).build();
        }
        return id == self
                ? own()
                : asked.getOrDefault(id, NodeFeatures.newBuilder().setNodeId(id).build());
    }

    private NodeFeatures own() {
        return NodeFeatures.newBuilder()
                .setNodeId(self)
                .setConnected(true)
                .setRelease(Version.current())
                .setOldestLevel(FeatureLevel.OLDEST.number())
                .setNewestLevel(FeatureLevel.NEWEST.number())
                .build();
    }
}
