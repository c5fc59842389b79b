package io.lograft.cli.health;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicPartition;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.PartitionRanges;
import io.lograft.cli.output.Durations;
import io.lograft.cli.output.Table;
import io.lograft.client.Admin;
import io.lograft.client.ProducerDescription;
import io.lograft.client.TopicDescription;
import io.lograft.client.TransactionDescription;
import io.lograft.console.health.Finding;
import io.lograft.console.health.Severity;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Finds transactions that hold read_committed consumers back. */
@NullMarked
public final class TransactionCheck {
    /** Younger transactions are normal. Coordinators also get this long to enforce a timeout. */
    private static final long GRACE_MS = 10_000;

    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final int PRODUCERS_MAX = 20;

    private TransactionCheck() {}

    /** Reports the oldest transactions. An unreachable node, or one without transactions, does not fail the check. */
    public static List<Finding> run(Admin admin, List<TopicDescription> topics, long wallMs) {
        if (topics.stream().noneMatch(topic -> topic.name().equals(TransactionDescription.STATE_TOPIC))) {
            return List.of();
        }
        Admin quick = admin.within(LIMIT);
        try {
            List<ProducerDescription> old = quick.describeOldestTransactions().join().stream()
                    .filter(each -> wallMs - each.transactionStartedAtMs() >= GRACE_MS)
                    .sorted(Comparator.comparingLong(ProducerDescription::transactionStartedAtMs))
                    .toList();
            if (old.isEmpty()) {
                return List.of();
            }
            List<Long> ids = old.stream()
                    .map(ProducerDescription::producerId)
                    .distinct()
                    .limit(PRODUCERS_MAX)
                    .toList();
            List<TransactionDescription> known = quick.listTransactions(ids).join();
            // A transaction that ended before the list was made would look like a hanging one.
            Map<TopicPartition, Long> starts = new HashMap<>();
            quick.describeOldestTransactions()
                    .join()
                    .forEach(each -> starts.put(each.partition(), each.transactionStartOffset()));
            return findings(
                    old.stream()
                            .filter(each -> ids.contains(each.producerId())
                                    && starts.getOrDefault(each.partition(), -1L) == each.transactionStartOffset())
                            .toList(),
                    known,
                    wallMs);
        } catch (CompletionException failed) {
            return Connection.isRefusal(failed, ErrorCode.UNSUPPORTED_VERSION)
                    ? List.of()
                    : List.of(new Finding(
                            Severity.HINT,
                            "transactions-unchecked",
                            "open transactions were not checked, because not every node reported them",
                            "lograft transaction list --open"));
        }
    }

    /** One finding per producer; the partitions come oldest first. */
    static List<Finding> findings(List<ProducerDescription> old, List<TransactionDescription> known, long wallMs) {
        return old.stream()
                .collect(
                        Collectors.groupingBy(ProducerDescription::producerId, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(partitions -> finding(partitions, known, wallMs))
                .toList();
    }

    private static Finding finding(
            List<ProducerDescription> partitions, List<TransactionDescription> known, long wallMs) {
        ProducerDescription oldest = partitions.get(0);
        long ageMs = wallMs - oldest.transactionStartedAtMs();
        String effect = " has held back read_committed consumers of "
                + PartitionRanges.of(partitions.stream()
                        .map(ProducerDescription::partition)
                        .sorted()
                        .toList()) + " for " + Durations.coarse(ageMs);
        for (TransactionDescription owner : known) {
            // A transaction that began much later is the producer's next one.
            if (owner.producerId() == oldest.producerId()
                    && owner.state().isOpen()
                    && owner.startedAtMs() < oldest.transactionStartedAtMs() + GRACE_MS) {
                String id = "'" + Table.printable(owner.transactionalId()).replace("'", "'\\''") + "'";
                return new Finding(
                        ageMs > owner.timeoutMs() + GRACE_MS ? Severity.DEGRADED : Severity.HINT,
                        "transaction-open",
                        "transaction " + id + effect + "; its timeout is " + Durations.coarse(owner.timeoutMs()),
                        "lograft transaction describe " + id);
            }
        }
        return new Finding(
                Severity.CRITICAL,
                "transaction-hanging",
                "a transaction of producer " + oldest.producerId() + effect + ", and no coordinator has it open",
                "lograft transaction abort --topic " + oldest.partition().topic() + " --partition "
                        + oldest.partition().partition() + " --producer-id " + oldest.producerId());
    }
}
