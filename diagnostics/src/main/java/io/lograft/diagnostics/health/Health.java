package io.lograft.diagnostics.health;

import io.lograft.client.Admin;
import io.lograft.client.BrokerDescription;
import io.lograft.client.ClusterDescription;
import io.lograft.client.Maintenance;
import io.lograft.client.QuorumDescription.VoterDescription;
import io.lograft.client.TopicDescription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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

    /** The whole check, as the command and the console show it. {@code limit} is for each question to a broker. */
    public static CompletableFuture<Health> check(
            Admin admin, ClusterDescription cluster, List<TopicDescription> topics, long wallMs, Duration limit) {
        return BrokerCheck.run(admin, cluster, limit)
                .thenApply(of(cluster, topics)::with)
                .thenCombine(TransactionCheck.run(admin, topics, wallMs, limit), Health::with);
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

    /** Whether one node can be restarted without putting more at risk than the replication factors allow. */
    public boolean isSafeToRestart() {
        return findings.stream().noneMatch(Finding::blocksRestart);
    }

    /** {@code healthy}, {@code unknown}, {@code degraded} or {@code critical}. */
    public String verdict() {
        return isHealthy() ? "healthy" : findings.get(0).severity().name().toLowerCase(Locale.ROOT);
    }
}
