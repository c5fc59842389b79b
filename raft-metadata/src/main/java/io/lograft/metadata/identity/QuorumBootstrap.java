package io.lograft.metadata.identity;

import io.lograft.base.CallHandler;
import io.lograft.base.CallReply;
import io.lograft.base.Closed;
import io.lograft.base.Disk;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.NetServer;
import io.lograft.base.Rng;
import io.lograft.metadata.identity.QuorumMarker.Stage;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.IdentityRequest;
import io.lograft.proto.internal.v1.IdentityResponse;
import io.lograft.proto.internal.v1.PrepareVoterRequest;
import io.lograft.proto.internal.v1.PrepareVoterResponse;
import io.lograft.proto.v1.Error;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Finds out, before Raft starts, which quorum this voter belongs to, and answers other voters who ask. A node that belongs to
 * none waits; the controller makes it ready when it is to be added, and it then begins a life of its own in the quorum, of
 * which no vote was ever cast. Owned by the loop given, but for {@link #answer}, which any thread may call. Writes a few
 * small files on that loop: it is for the time in which the node has no vote.
 *
 * <p>Order of the durable steps: nonce, before anybody is told of it; founders, before Raft makes its directory; started
 * ({@link #markStarted}), after Raft made its directory and before it can vote.
 */
public final class QuorumBootstrap {
    private static final Logger LOG = LogManager.getLogger(QuorumBootstrap.class);
    private static final long RETRY_MS = 200;
    private static final long CALL_TIMEOUT_MS = 1_000;
    private static final long FIRST_WORD_MS = 2_000;
    private static final long NEXT_WORD_MS = 30_000;

    /** By then a voter that is starting too knows who votes. */
    private static final long UNCLEAR_MS = 10_000;

    private final int nodeId;
    private final QuorumVoters voters;
    private final Disk disk;
    private final Path directory;
    private final MarkerStore store;
    private final RaftDirectory raftDirectory;
    private final Net net;
    private final EventLoop loop;
    private final Rng rng;
    private final Map<Integer, VoterAnswer> answers = new TreeMap<>();

    private volatile String clusterId = "";
    private volatile QuorumMarker marker;
    private volatile RaftView raft;
    private Listener listener;
    private long nextWordAtMs;
    private long unclearSinceMs = -1;
    private boolean done;

    /** Takes the outcome, on the loop. */
    public interface Listener {
        /** Raft may start as this member. Comes again after {@link #onNewLife}. */
        void onIdentity(QuorumIdentity identity);

        /** This node is no voter; {@link #onIdentity} comes once it is to be added. */
        void onOutsider(String why);

        /** A new life in the quorum begins: returns when Raft has ended here, if it ran. */
        void onNewLife();

        /** Starting would be unsafe, or the marker cannot be read or written. */
        void onRefused(LograftException why);
    }

    /** @param directory the option {@code metadata.dir} */
    public QuorumBootstrap(
            int nodeId, QuorumVoters voters, Disk disk, Path directory, Net net, EventLoop loop, Rng rng) {
        this.nodeId = nodeId;
        this.voters = voters;
        this.disk = disk;
        this.directory = directory;
        this.store = new MarkerStore(disk, directory);
        this.raftDirectory = new RaftDirectory(disk, directory);
        this.net = net;
        this.loop = loop;
        this.rng = rng;
    }

    /**
     * Registers what voters, and the controller, ask; before the server starts.
     *
     * @param self where others reach this node
     */
    public void serve(NetServer server, Voter self) {
        server.serve(Rpc.IDENTITY, (request, peer, onLoop, reply) -> answer(reply));
        server.serve(
                Rpc.PREPARE_VOTER,
                (request, peer, onLoop, reply) -> loop.execute(() -> reply.reply(prepare(request, self))));
    }

    /** Raft runs here now, and says this; null when it has ended. From any thread. */
    public void raftKnows(RaftView view) {
        raft = view;
    }

    /** Asks a node to join this quorum; its id and the name of its life are still missing. After the identity is known. */
    public PrepareVoterRequest invitation() {
        return IdentityMessages.invitation(marker);
    }

    /**
     * Begins; the listener hears of the outcome, at the earliest when all other voters have been reached if all is new.
     *
     * @param cluster the cluster that the node's data directories belong to; empty if to none
     */
    public void start(String cluster, Listener outcome) {
        loop.run(() -> {
            clusterId = cluster;
            listener = outcome;
            nextWordAtMs = loop.clock().monotonicMs() + FIRST_WORD_MS;
            try {
                load();
            } catch (IOException failed) {
                refuse(new LograftException(
                        ErrorCode.STORAGE_ERROR,
                        "Cannot read or write metadata.dir " + directory + ": " + failed.getMessage()
                                + ". Check that it exists on a healthy disk and that this user may write there.",
                        failed));
            } catch (LograftException refused) {
                refuse(refused);
            }
        });
    }

    /** Gives up without an outcome. */
    public void stop() {
        loop.run(() -> done = true);
    }

    /**
     * Records that Raft has its directory and may vote from now on. Durable on return; called once, between making the
     * Raft directory and starting Raft, by any thread after {@link Listener#onIdentity}.
     */
    public void markStarted() {
        try {
            if (marker.stage() == Stage.BOOTSTRAPPED) {
                QuorumMarker started = marker.started();
                store.store(started);
                marker = started;
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void load() throws IOException {
        disk.createDirectories(directory);
        Optional<QuorumMarker> stored = store.load();
        boolean raftState = raftDirectory.holdsState();
        if (stored.isEmpty()) {
            refuseIf(
                    raftState,
                    "The marker " + directory.resolve(MarkerStore.FILE) + " is missing, but " + raftDirectory
                            + " holds Raft state. Restore the marker; without it this node cannot"
                            + " determine its identity.");
            QuorumMarker fresh = QuorumMarker.fresh(new Founder(nodeId, newNonce()));
            store.store(fresh);
            marker = fresh;
        } else {
            check(stored.get(), raftState);
            marker = stored.get();
        }
        if (marker.stage() == Stage.BOOTSTRAPPED) {
            raftDirectory.remove(); // Of a life that ended when this one began, or without a vote yet.
        }
        if (marker.stage() != Stage.FRESH) {
            finish();
            return;
        }
        if (voters.find(nodeId).isEmpty()) {
            waitOutside("quorum.voters=" + voters + " does not name it");
            return;
        }
        voters.all().stream().filter(voter -> voter.id() != nodeId).forEach(this::ask);
        decide();
    }

    private void waitOutside(String why) {
        done = true;
        listener.onOutsider(why);
    }

    private void check(QuorumMarker stored, boolean raftState) {
        refuseIf(
                stored.self().id() != nodeId,
                "metadata.dir " + directory + " belongs to node "
                        + stored.self().id() + ", and node.id is " + nodeId + ". Correct node.id or metadata.dir.");
        refuseIf(
                stored.stage() == Stage.STARTED && !raftState,
                "This node's metadata is missing: " + directory.resolve(MarkerStore.FILE)
                        + " says that it took part in the"
                        + " quorum, but " + raftDirectory
                        + " is missing or empty. It may have cast votes that it no longer has a record of."
                        + " Restore the directory from the same disk; do not delete the marker to get past"
                        + " this. If it is permanently lost, " + Handshake.remedy(nodeId));
    }

    private static void refuseIf(boolean condition, String message) {
        if (condition) {
            throw new LograftException(ErrorCode.STORAGE_ERROR, message);
        }
    }

    private String newNonce() {
        ByteBuffer bytes = ByteBuffer.allocate(16).putLong(rng.nextLong()).putLong(rng.nextLong());
        return HexFormat.of().formatHex(bytes.array());
    }

    private void ask(Voter voter) {
        if (done) {
            return;
        }
        IdentityRequest request = IdentityMessages.request(marker.self(), voters);
        net.call(voter.node(), Rpc.IDENTITY, request, CALL_TIMEOUT_MS, loop, new CallHandler<IdentityResponse>() {
            @Override
            public void onReply(IdentityResponse reply) {
                take(voter, reply);
            }

            @Override
            public void onFailure(Closed cause) {
                sayWhoIsMissing(cause);
                loop.schedule(RETRY_MS, () -> ask(voter));
            }
        });
    }

    private void take(Voter voter, IdentityResponse reply) {
        if (done) {
            return;
        }
        try {
            answers.put(voter.id(), IdentityMessages.answer(reply));
            decide();
        } catch (IllegalArgumentException malformed) {
            LOG.warn("Voter {} sent an invalid identity: {}. Retrying.", voter, malformed.getMessage());
        }
        // Again and again until the decision: one that was fresh may have become formatted with this node's nonce.
        loop.schedule(RETRY_MS, () -> ask(voter));
    }

    private void decide() {
        Handshake.Outcome outcome = handshake().decide(answers);
        if (outcome instanceof Handshake.Refuse refusal) {
            refuse(new LograftException(ErrorCode.CLUSTER_MISMATCH, refusal.message()));
        } else if (outcome instanceof Handshake.Outsider outsider) {
            waitOutside(outsider.why());
        } else if (outcome instanceof Handshake.Unclear unclear) {
            waitForAVoter(unclear.ignorant());
        } else if (outcome instanceof Handshake.Bootstrap bootstrap) {
            bootstrap(bootstrap);
        }
    }

    /** Only a voter can tell whether this node is to be refused; without one it is to be added, which does no harm either way. */
    private void waitForAVoter(List<Integer> ignorant) {
        long now = loop.clock().monotonicMs();
        unclearSinceMs = unclearSinceMs < 0 ? now : unclearSinceMs;
        if (now - unclearSinceMs > UNCLEAR_MS) {
            waitOutside("nodes " + ignorant + " know its quorum but are not voters, and no voter responds");
        }
    }

    private Handshake handshake() {
        return new Handshake(marker.self(), voters.ids(), clusterId);
    }

    private void bootstrap(Handshake.Bootstrap outcome) {
        QuorumMarker bootstrapped = marker.bootstrapped(outcome.founders());
        try {
            store.store(bootstrapped);
        } catch (IOException failed) {
            refuse(new LograftException(
                    ErrorCode.STORAGE_ERROR,
                    "Cannot write " + directory.resolve(MarkerStore.FILE) + ": " + failed.getMessage()
                            + ". Check the disk and start again.",
                    failed));
            return;
        }
        marker = bootstrapped;
        LOG.info("New metadata quorum of voters {}, group {}.", voters.ids(), marker.groupId());
        finish();
    }

    private void finish() {
        done = true;
        listener.onIdentity(new QuorumIdentity(
                nodeId,
                marker.generation(),
                marker.groupId(),
                raftDirectory.path(),
                marker.stage() == Stage.BOOTSTRAPPED));
    }

    private void refuse(LograftException why) {
        if (!done) {
            done = true;
            listener.onRefused(why);
        }
    }

    private void sayWhoIsMissing(Closed cause) {
        long now = loop.clock().monotonicMs();
        if (done || now < nextWordAtMs) {
            return;
        }
        nextWordAtMs = now + NEXT_WORD_MS;
        if (handshake().decide(answers) instanceof Handshake.Wait wait) {
            LOG.info(
                    "Bootstrapping a quorum needs all its voters; waiting for {} ({}). Start them, or correct quorum.voters {}.",
                    wait.missing(),
                    cause.message(),
                    voters);
        }
    }

    private void answer(CallReply<IdentityResponse> reply) {
        QuorumMarker known = marker;
        if (known == null) {
            reply.fail(ErrorCode.NOT_READY, "This node is still loading its quorum identity; retry.");
            return;
        }
        reply.reply(IdentityMessages.response(known, voters, votersOf(raft), clusterId));
    }

    private static List<Voter> votersOf(RaftView running) {
        return running == null ? List.of() : running.voters();
    }

    // -- becoming a voter later

    private PrepareVoterResponse prepare(PrepareVoterRequest request, Voter self) {
        try {
            String objection = objectionTo(request);
            if (!objection.isEmpty()) {
                return refusal(ErrorCode.NOT_READY, objection);
            }
            boolean ready =
                    raft != null && raft.voters().isEmpty() && groupOf(request).equals(marker.groupId());
            if (!ready) {
                beginNewLife(request);
            }
            return PrepareVoterResponse.newBuilder()
                    .setGeneration(marker.generation())
                    .setRaftAddress(VoterMessages.address(self.raft()))
                    .setNodeAddress(VoterMessages.address(self.node()))
                    .build();
        } catch (IOException | RuntimeException failed) {
            LOG.warn("This node cannot become a voter: {}", failed.toString());
            return refusal(ErrorCode.QUORUM_CHANGE_REFUSED, String.valueOf(failed.getMessage()));
        }
    }

    private String objectionTo(PrepareVoterRequest request) {
        if (request.getNodeId() != nodeId) {
            return "node " + nodeId + " responds at that address, not node " + request.getNodeId();
        }
        if (marker == null) {
            return "it is still loading its quorum identity";
        }
        RaftView running = raft;
        if (votersOf(running).stream().noneMatch(voter -> voter.id() == nodeId)) {
            return "";
        }
        if (groupOf(request).equals(marker.groupId())) {
            boolean missedItsRemoval = running.end().isBefore(request.getTerm(), request.getConfigurationIndex());
            return missedItsRemoval ? "" : "it still counts itself among the voters";
        }
        return "it votes in another quorum, of nodes "
                + running.voters().stream().map(Voter::id).toList()
                + "; if it bootstrapped that one by mistake, stop it, empty its metadata.dir and"
                + " data.dirs, and start it with a voter of this cluster in quorum.voters";
    }

    private static UUID groupOf(PrepareVoterRequest request) {
        return UUID.fromString(request.getGroupId());
    }

    /** What this node voted before stays with the former life, which the quorum does not count any more. */
    private void beginNewLife(PrepareVoterRequest request) throws IOException {
        listener.onNewLife();
        QuorumMarker joining = QuorumMarker.fresh(new Founder(nodeId, newNonce()))
                .joining(
                        request.getGeneration(),
                        groupOf(request),
                        IdentityMessages.founders(request.getBootstrappedWithList()));
        store.store(joining);
        raftDirectory.remove();
        marker = joining;
        finish();
    }

    private static PrepareVoterResponse refusal(ErrorCode code, String message) {
        return PrepareVoterResponse.newBuilder()
                .setError(Error.newBuilder().setCodeValue(code.number()).setMessage(message))
                .build();
    }
}
