package io.lograft.diagnostics.health;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.client.ProducerDescription;
import io.lograft.client.TopicDescription;
import io.lograft.client.TransactionDescription;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Finds transactions that hold read_committed consumers back. */
@NullMarked
public final class TransactionCheck {
    /** Younger transactions are normal. Coordinators also get this long to enforce a timeout. */
    private static final long GRACE_MS = 10_000;

    private static final int PRODUCERS_MAX = 20;
    private static final List<Finding> UNCHECKED = List.of(Finding.ofFeature(
            Severity.UNKNOWN,
            "transactions-unchecked",
            "open transactions were not checked, because not every node reported them",
            "lograft transaction list --open"));

    private TransactionCheck() {}

    /** Reports the oldest transactions. It never fails: a node that does not answer within the limit is a finding. */
    public static CompletableFuture<List<Finding>> run(
            Admin admin, List<TopicDescription> topics, long wallMs, Duration limit) {
        if (topics.stream().noneMatch(topic -> topic.name().equals(TransactionDescription.STATE_TOPIC))) {
            return CompletableFuture.completedFuture(List.of());
        }
        Admin quick = admin.within(limit);
        return quick.describeOldestTransactions()
                .thenCompose(open -> examine(quick, open, wallMs).exceptionally(failure -> UNCHECKED))
                .exceptionally(failure -> isUnsupported(failure) ? List.of() : UNCHECKED);
    }

    private static CompletableFuture<List<Finding>> examine(Admin admin, List<ProducerDescription> open, long wallMs) {
        List<ProducerDescription> old = open.stream()
                .filter(each -> wallMs - each.transactionStartedAtMs() >= GRACE_MS)
                .sorted(Comparator.comparingLong(ProducerDescription::transactionStartedAtMs))
                .toList();
        if (old.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        List<Long> ids = old.stream()
                .map(ProducerDescription::producerId)
                .distinct()
                .limit(PRODUCERS_MAX)
                .toList();
        List<ProducerDescription> listed =
                old.stream().filter(each -> ids.contains(each.producerId())).toList();
        return admin.listTransactions(ids)
                .thenCompose(known -> admin.describeOldestTransactions()
                        .thenApply(now -> findings(stillOpen(listed, now), known, wallMs)));
    }

    /** A transaction that ended before the coordinators were asked would look like a hanging one. */
    private static List<ProducerDescription> stillOpen(
            List<ProducerDescription> before, List<ProducerDescription> now) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        now.forEach(each -> starts.put(each.partition(), each.transactionStartOffset()));
        return before.stream()
                .filter(each -> starts.getOrDefault(each.partition(), -1L) == each.transactionStartOffset())
                .toList();
    }

    private static boolean isUnsupported(Throwable failure) {
        return failure.getCause() instanceof LograftException refused
                && refused.code() == ErrorCode.UNSUPPORTED_VERSION;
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
                + PartitionCheck.named(partitions.stream()
                        .map(ProducerDescription::partition)
                        .sorted()
                        .toList()) + " for " + coarse(ageMs);
        for (TransactionDescription owner : known) {
            // A transaction that began much later is the producer's next one.
            if (owner.producerId() == oldest.producerId()
                    && owner.state().isOpen()
                    && owner.startedAtMs() < oldest.transactionStartedAtMs() + GRACE_MS) {
                String id = Finding.quoted(owner.transactionalId());
                return Finding.ofFeature(
                        ageMs > owner.timeoutMs() + GRACE_MS ? Severity.DEGRADED : Severity.HINT,
                        "transaction-open",
                        "transaction " + id + effect + "; its timeout is " + coarse(owner.timeoutMs()),
                        "lograft transaction describe " + id);
            }
        }
        return Finding.ofFeature(
                Severity.CRITICAL,
                "transaction-hanging",
                "a transaction of producer " + oldest.producerId() + effect + ", and no coordinator has it open",
                "lograft transaction abort --topic " + oldest.partition().topic() + " --partition "
                        + oldest.partition().partition() + " --producer-id " + oldest.producerId());
    }

    private static String coarse(long ms) {
        Duration duration = Duration.ofMillis(ms);
        if (duration.toHours() >= 2) {
            return duration.toHours() + " h";
        }
        return duration.toMinutes() < 2 ? duration.toSeconds() + " s" : duration.toMinutes() + " min";
    }
}
