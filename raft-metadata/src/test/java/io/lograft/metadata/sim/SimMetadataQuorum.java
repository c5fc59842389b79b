package io.lograft.metadata.sim;

import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.identity.Voter;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.SnapshotReader;
import io.lograft.metadata.image.SnapshotWriter;
import io.lograft.metadata.log.AppendOutcome;
import io.lograft.metadata.log.ApplyResult;
import io.lograft.metadata.log.EntryCodec;
import io.lograft.metadata.log.VoterChangeCallback;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The metadata log of a simulated cluster: one total order, one leader at a time, a majority to commit, and the troubles
 * that Raft gives its users. Entries are delayed, overtake each other before they are ordered, are committed though the
 * reply is lost, or survive a change of leader; indexes have gaps; a voter that restarts or lags gets a snapshot. All
 * voters must come to the same images, or the run fails. Everything follows from the scheduler's seed.
 *
 * <p>The first nodes that join are the voters; any other one hears nothing until it is added.
 */
public final class SimMetadataQuorum {
    private static final int SNAPSHOT_CHUNK_BYTES = 256 * 1024;
    private static final long WATCH_MS = 20;

    /** A new leader takes all voters for heard of so long ago, as Ratis does. */
    private static final long FIRST_SILENCE_MS = 500;

    private final SimScheduler scheduler;
    private final int founders;
    private final SimLogFaults faults;
    private final BiPredicate<SimNode, SimNode> hear;
    private final SimRng rng;
    private final TreeMap<Integer, SimMetadataLog> nodes = new TreeMap<>();
    private final TreeMap<Integer, Voter> members = new TreeMap<>();
    private List<Voter> memberList = List.of();
    private boolean changed;
    private final List<Committed> log = new ArrayList<>();
    private final List<Proposal> proposals = new ArrayList<>();
    private final Map<Integer, Image> images = new HashMap<>();
    private final List<ClusterImage> unseenImages = new ArrayList<>();
    private final Map<Integer, Long> heardAtMs = new HashMap<>();
    private long lastIndex;
    private long term;
    private int leader = -1;
    private int committedBeforeTerm;
    private boolean electing;
    private boolean watching;
    private int snapshots;

    /** Lets the leader go on as if it had lost its majority and had not stepped down yet. */
    public boolean leaderCutOff;

    /** Voters that always hear each other. */
    public SimMetadataQuorum(SimScheduler scheduler, int founders, SimLogFaults faults) {
        this(scheduler, founders, faults, (one, other) -> true);
    }

    /**
     * A quorum whose leader must hear a majority of the voters, which are alive and not paused.
     *
     * @param founders number of voters at first
     * @param hear whether two nodes hear each other
     */
    public SimMetadataQuorum(
            SimScheduler scheduler, int founders, SimLogFaults faults, BiPredicate<SimNode, SimNode> hear) {
        this.scheduler = scheduler;
        this.founders = founders;
        this.faults = faults;
        this.hear = hear;
        rng = scheduler.rng("metadata quorum");
    }

    /** The log as a voter's process sees it in its current life; it takes part from its start on. */
    public SimMetadataLog newLog(int nodeId, SimNode node) {
        return new SimMetadataLog(this, nodeId, node);
    }

    /** Node id of the leader, -1 if there is none. */
    public int leader() {
        return leader;
    }

    /** The current term. */
    public long term() {
        return term;
    }

    /** How many entries are committed. */
    public int committed() {
        return log.size();
    }

    boolean isMember(int nodeId) {
        return members.containsKey(nodeId);
    }

    List<Voter> members() {
        return memberList;
    }

    /** How long the leader has heard nothing of a voter, as far as it knows. */
    long silentMs(int nodeId) {
        return isHeard(nodes.get(nodeId)) ? 0 : scheduler.nowMs() - heardAtMs.getOrDefault(nodeId, 0L);
    }

    /**
     * The node votes from now on, or not any more.
     *
     * @param added absent to remove it
     */
    void change(SimMetadataLog leading, int id, Optional<Voter> added, VoterChangeCallback callback) {
        later("change of voters", () -> {
            SimMetadataLog node = nodes.get(id);
            if (leader != leading.nodeId() || !leading.serves() || !hearsMajority(leading)) {
                callback.onOutcome("not the leader of a majority");
            } else if (added.isPresent() && (node == null || !isHeard(node))) {
                callback.onOutcome("node " + id + " does not answer");
            } else {
                members.remove(id);
                added.ifPresent(voter -> members.put(id, voter));
                changed = true;
                memberList = List.copyOf(members.values());
                scheduler.note("voters of the metadata quorum: " + members.keySet());
                deliver();
                callback.onOutcome("");
            }
        });
    }

    /** How often a voter was given a snapshot. */
    public int snapshots() {
        return snapshots;
    }

    /** The images that were committed since this was last asked, in order. */
    public List<ClusterImage> takeNewImages() {
        List<ClusterImage> taken = List.copyOf(unseenImages);
        unseenImages.clear();
        return taken;
    }

    /** The voter's newest image; null before it took part. */
    public ClusterImage image(int nodeId) {
        SimMetadataLog voter = nodes.get(nodeId);
        return voter == null ? null : voter.image();
    }

    /** The leader is deposed; another election follows. */
    public void loseLeader() {
        if (leader >= 0) {
            scheduler.note("node " + leader + " loses the metadata quorum's leadership of term " + term);
            leader = -1;
            settleProposals();
            tellAll();
        }
        electSoon();
    }

    /** This voter leads from now on, in a new term. */
    public void elect(int nodeId) {
        leader = nodeId;
        term++;
        members.keySet().forEach(id -> heardAtMs.put(id, scheduler.nowMs() - FIRST_SILENCE_MS));
        settleProposals();
        committedBeforeTerm = log.size();
        lastIndex += rng.between(1, 2);
        scheduler.note("node " + nodeId + " leads the metadata quorum in term " + term);
        tellAll();
        deliver();
    }

    /** The voter applies nothing until it is released. */
    public void holdBack(int nodeId) {
        nodes.get(nodeId).holdBack(true);
    }

    /** The voter goes on: with a snapshot of all that is committed, as a voter does that fell too far behind. */
    public void releaseWithSnapshot(int nodeId) {
        SimMetadataLog voter = nodes.get(nodeId);
        voter.holdBack(false);
        Image newest = newestImage();
        if (newest != null && newest.entries > voter.applied()) {
            snapshots++;
            voter.load(copy(newest.image), newest.entries);
        }
        deliverTo(voter, log.size());
    }

    void join(SimMetadataLog voter) {
        if (leader == voter.nodeId()) {
            loseLeader();
        }
        SimMetadataLog before = nodes.put(voter.nodeId(), voter);
        int appliedBefore = before == null ? 0 : before.applied();
        if (members.size() < founders && !changed) {
            members.putIfAbsent(voter.nodeId(), voter.founder());
            memberList = List.copyOf(members.values());
        }
        if (!members.containsKey(voter.nodeId())) {
            return;
        }
        later("join of " + voter.nodeId(), () -> {
            Image newest = newestImage();
            int reach = leader >= 0 && isHeard(voter) ? Integer.MAX_VALUE : appliedBefore;
            int entries = newest == null ? 0 : (int) rng.between(0, Math.min(reach, newest.entries));
            Image snapshot = images.get(entries);
            if (snapshot != null) {
                // Its own, from before its restart.
                voter.load(copy(snapshot.image), entries);
            }
            deliverTo(voter, log.size());
            voter.leadershipChanged();
        });
        if (!watching) {
            watching = true;
            watch();
        }
    }

    private Image newestImage() {
        Image newest = null;
        for (Image image : images.values()) {
            newest = newest == null || image.entries > newest.entries ? image : newest;
        }
        return newest;
    }

    private static ClusterImage copy(ClusterImage image) {
        SnapshotReader reader = new SnapshotReader();
        SnapshotWriter.chunks(image, SNAPSHOT_CHUNK_BYTES).forEach(reader::accept);
        return reader.finish();
    }

    private void watch() {
        voting().filter(this::isHeard).forEach(voter -> heardAtMs.put(voter.nodeId(), scheduler.nowMs()));
        SimMetadataLog leading = nodes.get(leader);
        if (leader >= 0 && !(leading.serves() && hearsMajority(leading))) {
            loseLeader();
        }
        if (leader >= 0) {
            // Who was cut off hears now what it missed.
            voting().forEach(voter -> deliverTo(voter, log.size()));
        }
        if (leader < 0) {
            electSoon();
        }
        scheduler.schedule(WATCH_MS, "metadata quorum watches", this::watch);
    }

    private boolean hearsMajority(SimMetadataLog voter) {
        return voting().filter(other -> hears(voter, other)).count() > (changed ? members.size() : founders) / 2;
    }

    private boolean hears(SimMetadataLog voter, SimMetadataLog other) {
        return other.serves() && (voter == other || hear.test(voter.node(), other.node()));
    }

    /** Whether the leader hears the voter; without a leader, whether it is there at all. */
    private boolean isHeard(SimMetadataLog voter) {
        SimMetadataLog leading = nodes.get(leader);
        return leading == null ? voter.serves() : hears(leading, voter);
    }

    private Stream<SimMetadataLog> voting() {
        return members.keySet().stream().map(nodes::get);
    }

    private void electSoon() {
        if (electing) {
            return;
        }
        electing = true;
        long delayMs = rng.between(faults.electionMsMin(), faults.electionMsMax());
        scheduler.schedule(delayMs, "metadata quorum elects", () -> {
            electing = false;
            List<Integer> candidates = voting().filter(SimMetadataLog::serves)
                    .filter(voter -> !voter.isHeldBack() && hearsMajority(voter))
                    .map(SimMetadataLog::nodeId)
                    .toList();
            if (leader < 0 && !candidates.isEmpty()) {
                elect(candidates.get(rng.nextInt(candidates.size())));
            }
        });
    }

    void append(SimMetadataLog voter, byte[] entry, SimMetadataLog.Once callback) {
        if (entry.length > EntryCodec.ENTRY_BYTES_MAX) {
            throw new IllegalArgumentException("an entry of " + entry.length + " bytes");
        }
        Proposal proposal = new Proposal(voter, entry.clone(), callback);
        boolean late = rng.chance(faults.latePerMille());
        scheduler.schedule(
                late ? faults.lateMs() : rng.between(0, faults.delayMsMax()),
                "append of " + voter.nodeId(),
                () -> receive(proposal));
    }

    /** The leader puts the entry into its log, in the term that it leads in by now. */
    private void receive(Proposal proposal) {
        if (leader != proposal.voter.nodeId() || !proposal.voter.serves()) {
            proposal.callback.call(AppendOutcome.failed(AppendOutcome.Kind.NOT_LEADER, "not the leader"));
            return;
        }
        proposal.term = term;
        proposals.add(proposal);
        scheduler.schedule(rng.between(0, faults.delayMsMax()), "commit", () -> {
            if (proposals.contains(proposal) && hearsMajority(proposal.voter)) {
                commit(proposal, !rng.chance(faults.lostReplyPerMille()));
                proposals.remove(proposal);
                deliver();
            }
        });
    }

    /** What the deposed leader had in its log survives as a prefix, or does not. */
    private void settleProposals() {
        boolean survives = true;
        for (Proposal proposal : proposals) {
            survives &= rng.chance(500);
            if (survives) {
                commit(proposal, false);
            }
            proposal.callback.call(AppendOutcome.failed(AppendOutcome.Kind.UNKNOWN, "the leader was deposed"));
        }
        proposals.clear();
    }

    private void commit(Proposal proposal, boolean answered) {
        lastIndex += rng.between(1, 2);
        log.add(new Committed(
                lastIndex, proposal.term, proposal.entry, proposal.voter, answered ? proposal.callback : null));
    }

    private void deliver() {
        int committed = log.size();
        voting().forEach(voter -> later("apply at " + voter.nodeId(), () -> deliverTo(voter, committed)));
    }

    private void deliverTo(SimMetadataLog voter, int committed) {
        if (leader >= 0 && isHeard(voter)) {
            voter.deliver(committed);
        }
    }

    private void tellAll() {
        voting().forEach(voter -> later("tell " + voter.nodeId(), voter::leadershipChanged));
    }

    void later(String what, Runnable action) {
        scheduler.schedule(rng.between(0, faults.delayMsMax()), what, action);
    }

    Committed entry(int position) {
        return log.get(position);
    }

    int committedBeforeTerm() {
        return committedBeforeTerm;
    }

    /** Every voter must come to the same result and the same image after so many entries. */
    void checkSame(int entries, ApplyResult result, ClusterImage image) {
        Image known = images.putIfAbsent(entries, new Image(entries, result.kind(), image));
        if (known != null && !(known.outcome == result.kind() && known.image.equals(image))) {
            throw new IllegalStateException("MetadataLogMatching violated: two voters differ after " + entries
                    + " entries: " + known.image + " and " + image);
        }
        if (known == null) {
            unseenImages.add(image);
        }
    }

    private record Image(int entries, AppendOutcome.Kind outcome, ClusterImage image) {}

    private static final class Proposal {
        private final SimMetadataLog voter;
        private final byte[] entry;
        private final SimMetadataLog.Once callback;
        private long term;

        Proposal(SimMetadataLog voter, byte[] entry, SimMetadataLog.Once callback) {
            this.voter = voter;
            this.entry = entry;
            this.callback = callback;
        }
    }

    /** A committed entry, with who waits for its outcome, if anybody. */
    record Committed(long index, long term, byte[] bytes, SimMetadataLog proposer, SimMetadataLog.Once waiting) {
        void onAppliedBy(int nodeId, AppendOutcome outcome) {
            if (waiting != null && proposer.nodeId() == nodeId && proposer.alive()) {
                waiting.call(outcome);
            }
        }
    }
}
