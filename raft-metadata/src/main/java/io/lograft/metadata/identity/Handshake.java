package io.lograft.metadata.identity;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The decision of a voter that is not formatted, from what the other voters have answered so far. Pure.
 *
 * <p>A Raft voter that forgot its vote can elect two leaders. So a node without memory takes part only where it cannot
 * have voted before: either no voter at all has a past (every one answered, and is fresh), or a voter with a past knows
 * this very nonce, which this node made on its first start and never voted under. And where the data directories of one
 * of them belong to a cluster, there is a quorum already, if only elsewhere: a second one is never founded.
 */
final class Handshake {
    private final Founder self;
    private final List<Integer> voters;
    private final String clusterId;

    /** @param clusterId the cluster that this node's data directories belong to; empty if to none */
    Handshake(Founder self, List<Integer> voters, String clusterId) {
        this.self = self;
        this.voters = voters.stream().sorted().toList();
        this.clusterId = clusterId;
    }

    /** What to do next. */
    sealed interface Outcome {}

    /** These voters have not answered yet, and nothing can be decided without them. */
    record Wait(Set<Integer> missing) implements Outcome {}

    /** A quorum exists, and this node may have voted in it; these would know, but have no vote themselves, or not yet. */
    record Unclear(List<Integer> ignorant) implements Outcome {}

    /** The quorum consists of these. */
    record Bootstrap(List<Founder> founders) implements Outcome {}

    /** A quorum exists, and this node is none of its voters, or does not find it: it votes once it is added. */
    record Outsider(String why) implements Outcome {}

    /** Starting would be unsafe; the message says why and what to do. */
    record Refuse(String message) implements Outcome {}

    Outcome decide(Map<Integer, VoterAnswer> answers) {
        for (Map.Entry<Integer, VoterAnswer> answer : answers.entrySet()) {
            int id = answer.getValue().self().id();
            if (id != answer.getKey()) {
                return new Refuse("The address of voter " + answer.getKey() + " belongs to node " + id
                        + ". Correct quorum.voters, or node.id on that node.");
            }
        }
        List<VoterAnswer> formatted =
                answers.values().stream().filter(VoterAnswer::formatted).toList();
        if (!formatted.isEmpty()) {
            return join(formatted);
        }
        Set<Integer> missing = new TreeSet<>(voters);
        missing.remove(self.id());
        missing.removeAll(answers.keySet());
        if (!missing.isEmpty()) {
            return new Wait(missing);
        }
        for (VoterAnswer answer : answers.values()) {
            if (!answer.voters().equals(voters)) {
                return new Refuse("Node " + answer.self().id() + " has quorum.voters " + answer.voters()
                        + ", and this node (" + self.id() + ") has " + voters
                        + ". Give all voters the same list before the first start.");
            }
        }
        return foundedBefore(answers).<Outcome>map(Outsider::new).orElseGet(() -> new Bootstrap(allFresh(answers)));
    }

    /** Whose data belongs to a cluster although nobody here has metadata, if anybody's does. */
    private Optional<String> foundedBefore(Map<Integer, VoterAnswer> answers) {
        Map<Integer, String> clusters = new TreeMap<>();
        clusters.put(self.id(), clusterId);
        answers.forEach((id, answer) -> clusters.put(id, answer.clusterId()));
        clusters.values().removeIf(String::isEmpty);
        return clusters.entrySet().stream()
                .findFirst()
                .map(owner -> "the data directories of node " + owner.getKey() + " belong to cluster "
                        + owner.getValue() + ", and no node of quorum.voters " + voters
                        + " has its metadata. If other nodes of that cluster are running, list their"
                        + " voters in quorum.voters. If none is, restore metadata.dir, or start a new"
                        + " cluster with empty data directories");
    }

    private Outcome join(List<VoterAnswer> formatted) {
        for (VoterAnswer answer : formatted) {
            if (!answer.members().contains(self.id())) {
                return new Outsider("the quorum consists of nodes " + answer.members());
            }
        }
        for (VoterAnswer answer : formatted) {
            if (answer.votes() && !answer.founders().contains(self)) {
                return new Refuse(forgot(answer));
            }
        }
        if (formatted.stream().noneMatch(answer -> answer.founders().contains(self))) {
            return new Unclear(
                    formatted.stream().map(answer -> answer.self().id()).toList());
        }
        List<Founder> founders = formatted.get(0).founders();
        for (VoterAnswer answer : formatted) {
            if (!answer.founders().equals(founders)) {
                return new Refuse("Node " + formatted.get(0).self().id() + " and node "
                        + answer.self().id()
                        + " belong to different quorums. One of them has the metadata directory of another"
                        + " cluster: restore its own directory, or, if it never held data, empty it.");
            }
        }
        return new Bootstrap(founders);
    }

    private String forgot(VoterAnswer answer) {
        return "The quorum exists (node " + answer.self().id() + " belongs to it) and this node (" + self.id()
                + ") is a voter of it, but its metadata is missing: metadata.dir is empty or new. It may"
                + " have cast votes that it no longer has a record of, so it must not vote under this"
                + " identity. Restore metadata.dir of this node and start again. If it is permanently"
                + " lost, " + remedy(self.id());
    }

    /** How a node whose metadata is lost comes back; ends a sentence. */
    static String remedy(int nodeId) {
        return "add the node again with `lograft quorum replace " + nodeId
                + "`, or step by step: `lograft quorum remove " + nodeId
                + "` through another node, then start this one with an empty metadata.dir and a running"
                + " voter in quorum.voters, then `lograft quorum add " + nodeId + "`.";
    }

    private List<Founder> allFresh(Map<Integer, VoterAnswer> answers) {
        List<Founder> founders = new ArrayList<>();
        founders.add(self);
        answers.values().forEach(answer -> founders.add(answer.self()));
        founders.sort((a, b) -> Integer.compare(a.id(), b.id()));
        return founders;
    }
}
