package io.lograft.metadata.session;

import io.lograft.base.CallHandler;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Net;
import io.lograft.metadata.identity.Voter;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.ProbeRequest;
import io.lograft.proto.internal.v1.ProbeResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Finds the voters that will register as brokers, and have not yet. Works on the controller's loop. */
@NullMarked
final class VoterRoles {
    private static final long ANSWER_MS = 500;

    private final Net net;
    private final EventLoop loop;

    /** The voters that had no broker when they last answered. */
    private final Set<Integer> onlyControllers = new HashSet<>();

    VoterRoles(Net net, EventLoop loop) {
        this.net = net;
        this.loop = loop;
    }

    /**
     * Probes the unregistered voters; a node without the role {@code broker} does not serve probes. One that has never answered
     * counts as a broker if another voter is one. From any thread; {@code then} runs on the loop within half a second.
     */
    void unregisteredBrokers(ClusterImage image, List<Voter> voters, Consumer<List<Integer>> then) {
        List<Voter> unregistered = voters.stream()
                .filter(voter -> image.broker(voter.id()) == null)
                .toList();
        Survey survey = new Survey(unregistered.size(), unregistered.size() < voters.size(), then);
        loop.run(() -> {
            if (unregistered.isEmpty()) {
                then.accept(List.of());
            }
            unregistered.forEach(survey::probe);
        });
    }

    private final class Survey {
        private final boolean votersAreBrokers;
        private final Consumer<List<Integer>> then;
        private final List<Integer> brokers = new ArrayList<>();
        private int open;

        Survey(int open, boolean votersAreBrokers, Consumer<List<Integer>> then) {
            this.open = open;
            this.votersAreBrokers = votersAreBrokers;
            this.then = then;
        }

        void probe(Voter voter) {
            net.call(voter.node(), Rpc.PROBE, ProbeRequest.getDefaultInstance(), ANSWER_MS, loop, new CallHandler<>() {
                @Override
                public void onReply(ProbeResponse reply) {
                    onlyControllers.remove(voter.id());
                    answered(voter, true);
                }

                @Override
                public void onFailure(Closed cause) {
                    if (cause.code() == ErrorCode.UNSUPPORTED_VERSION) {
                        onlyControllers.add(voter.id());
                    }
                    answered(voter, votersAreBrokers && !onlyControllers.contains(voter.id()));
                }
            });
        }

        private void answered(Voter voter, boolean isBroker) {
            if (isBroker) {
                brokers.add(voter.id());
            }
            if (--open == 0) {
                then.accept(brokers);
            }
        }
    }
}
