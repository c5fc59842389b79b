package io.lograft.metadata.log;

import io.lograft.metadata.identity.Voter;
import java.util.List;

/**
 * The replicated log of metadata entries as one voter sees it. All methods may be called from any thread and never block;
 * callbacks come on any thread of the log's and only post to a loop of their own.
 *
 * <p>Order: the listener sees applied entries in the order of the log, and sees an entry before the callback of its
 * append, and every entry that a barrier covers before the callback of the barrier.
 */
public interface MetadataLog {
    /** Sets the one listener and begins to take part. Called once. What was applied before is told as a loaded image. */
    void start(MetadataLogListener listener);

    /**
     * Proposes an entry ({@link EntryCodec}). Only one at a time is useful: the log does not keep the order of entries
     * proposed together. The callback is called exactly once, possibly long after the caller gave up.
     */
    void append(byte[] entry, AppendCallback callback);

    /**
     * Calls back with true once everything committed anywhere before this call is applied here, and this voter is
     * confirmed as the leader in the term that {@link #leadership()} shows; with false if that fails.
     */
    void barrier(BarrierCallback callback);

    /** Who leads, as this voter knows it now. */
    Leadership leadership();

    /** Whether this voter still leads, although the majority has been silent for long enough to have elected another. */
    boolean isCutOff();

    /** How the quorum stands, as this voter sees it; complete only on the leader. */
    QuorumStatus status();

    /** Asks another voter to take over, if this one leads. Best effort; the listener tells what came of it. */
    void transferLeadership();

    /** As above, a certain one. */
    void transferLeadership(int nodeId);

    /**
     * Who votes and where they are reached, by node id, as this voter knows it; empty while it belongs to no quorum. The same
     * object as long as nothing changes.
     */
    List<Voter> voters();

    /**
     * Brings a node up to date and makes it a voter, if this one leads. The node's own log has started, and knows no voters.
     * One change at a time; the callback is called exactly once, after 30 s without a sign of life of the node at the latest.
     */
    void addVoter(Voter voter, VoterChangeCallback callback);

    /** Makes a voter none, whether it runs or not, if this one leads and is another one. One change at a time. */
    void removeVoter(int nodeId, VoterChangeCallback callback);
}
