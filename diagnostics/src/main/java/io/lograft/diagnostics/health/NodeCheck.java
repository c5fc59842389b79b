package io.lograft.diagnostics.health;

import io.lograft.client.BrokerDescription;
import io.lograft.client.ClusterDescription;
import io.lograft.client.Maintenance;
import io.lograft.client.QuorumDescription;
import io.lograft.client.QuorumDescription.VoterDescription;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Looks at the controller, its quorum and the brokers. */
final class NodeCheck {
    /** Voters hear from their leader several times a second. */
    static final long SILENT_MS = 2_000;

    /** As in the alert LograftRaftFollowerBehind. */
    private static final long BEHIND_ENTRIES_MAX = 1_000;

    private final ClusterDescription cluster;
    private final List<Finding> findings;

    NodeCheck(ClusterDescription cluster, List<Finding> findings) {
        this.cluster = cluster;
        this.findings = findings;
    }

    void run() {
        cluster.quorum().ifPresentOrElse(this::voters, this::noController);
        cluster.brokers().forEach(this::broker);
    }

    private void noController() {
        findings.add(new Finding(
                Severity.CRITICAL,
                "no-controller",
                "no controller is responding: writes may wait, nothing can be created or changed, no failed leader is replaced, and"
                        + " the other findings may be out of date. A majority of the"
                        + " voters (nodes " + list(cluster.voters()) + ") must run and reach each other",
                restart(cluster.voters())));
    }

    private void voters(QuorumDescription quorum) {
        List<VoterDescription> missing =
                quorum.voters().stream().filter(Health::isSilent).toList();
        int spare = (quorum.voters().size() - 1) / 2 - missing.size();
        for (VoterDescription voter : missing) {
            findings.add(new Finding(
                    Severity.DEGRADED,
                    "voter-missing",
                    "voter " + voter.id() + " has been silent for " + voter.silentMs() / 1_000 + " s; "
                            + (spare > 0
                                    ? "the controller survives the loss of " + spare + " more"
                                    : "if one more is lost, there is no controller"),
                    restart(List.of(voter.id()))));
        }
        for (VoterDescription voter : quorum.voters()) {
            long behind = quorum.commitIndex() - voter.commitIndex();
            // A new leader reports 0 until it has heard the voter's index.
            if (!missing.contains(voter) && voter.commitIndex() > 0 && behind > BEHIND_ENTRIES_MAX) {
                findings.add(new Finding(
                        Severity.DEGRADED,
                        "voter-behind",
                        "voter " + voter.id() + " lacks " + behind + " entries of the metadata",
                        "lograft cluster describe"));
            }
        }
    }

    private void broker(BrokerDescription broker) {
        if (broker.maintenance() != Maintenance.NONE) {
            findings.add(new Finding(
                    Severity.HINT,
                    "broker-" + broker.maintenance().name().toLowerCase(Locale.ROOT),
                    "broker " + broker.id() + " at " + broker.address() + " is "
                            + broker.maintenance().name().toLowerCase(Locale.ROOT) + " by an operator",
                    "lograft broker resume " + broker.id() + "   (to return it to service)"));
        } else if (broker.fenced() || broker.shuttingDown()) {
            findings.add(new Finding(
                    Severity.DEGRADED,
                    broker.fenced() ? "broker-out-of-service" : "broker-shutting-down",
                    "broker " + broker.id() + " at " + broker.address()
                            + (broker.fenced() ? " is out of service" : " is about to leave"),
                    restart(List.of(broker.id()))));
        }
    }

    /** On this machine {@code up} starts what is stopped; elsewhere the node is started as it was the first time. */
    private String restart(List<Integer> nodes) {
        boolean local = cluster.brokers().stream()
                .allMatch(broker -> broker.address().host().matches("localhost|127\\..*|::1"));
        return local ? "lograft up" : "lograft server --config FILE   (on the host of node " + list(nodes) + ")";
    }

    private static String list(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
