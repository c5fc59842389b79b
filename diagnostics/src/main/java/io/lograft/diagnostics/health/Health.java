package io.lograft.diagnostics.health;

import io.lograft.client.BrokerDescription;
import io.lograft.client.ClusterDescription;
import io.lograft.client.Maintenance;
import io.lograft.client.QuorumDescription.VoterDescription;
import io.lograft.client.TopicDescription;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a cluster is.
 *
 * @param findings the worst first; none if there is nothing to say
 */
public record Health(List<Finding> findings) {
    public Health {
        findings = findings.stream()
                .sorted(Comparator.comparing(Finding::severity).reversed())
                .toList();
    }

    /** Judges what the cluster says of itself. */
    public static Health of(ClusterDescription cluster, List<TopicDescription> topics) {
        List<Finding> findings = new ArrayList<>();
        new NodeCheck(cluster, findings).run();
        Set<Integer> resting = cluster.brokers().stream()
                .filter(broker -> broker.maintenance() != Maintenance.NONE)
                .map(BrokerDescription::id)
                .collect(Collectors.toSet());
        new PartitionCheck(topics, resting, findings).run();
        return new Health(findings);
    }

    /** Whether the quorum's leader has stopped hearing from this voter. */
    public static boolean isSilent(VoterDescription voter) {
        return voter.silentMs() > NodeCheck.SILENT_MS;
    }

    /** This result with further findings. */
    public Health with(List<Finding> more) {
        return new Health(Stream.concat(findings.stream(), more.stream()).toList());
    }

    /** Whether nothing is worse than a hint. */
    public boolean isHealthy() {
        return findings.isEmpty() || findings.get(0).severity() == Severity.HINT;
    }

    /** {@code healthy}, {@code degraded} or {@code critical}. */
    public String verdict() {
        if (isHealthy()) {
            return "healthy";
        }
        return findings.get(0).severity() == Severity.CRITICAL ? "critical" : "degraded";
    }
}
