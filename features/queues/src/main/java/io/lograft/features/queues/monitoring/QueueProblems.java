package io.lograft.features.queues.monitoring;

import io.lograft.base.Clock;
import io.lograft.base.text.Values;
import io.lograft.diagnostics.health.Finding;
import io.lograft.diagnostics.health.Severity;
import io.lograft.features.api.monitoring.HealthCheck;
import io.lograft.features.api.monitoring.RecentGrowth;
import io.lograft.proto.v1.QueuePartition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The queues of this coordinator that lose records, or cannot finish them. */
public final class QueueProblems implements HealthCheck {
    /** As in the alert LograftQueueRecordsWaiting. */
    private static final long WAITING_MS_MAX = 300_000;

    private final Supplier<List<QueueStatus>> queues;
    private final RecentGrowth<List<String>> discards;

    public QueueProblems(Supplier<List<QueueStatus>> queues, Clock clock) {
        this.queues = queues;
        this.discards = new RecentGrowth<>(clock, false);
    }

    @Override
    public Stream<Finding> look() {
        List<Finding> found = new ArrayList<>();
        queues.get().forEach(queue -> look(queue, found));
        discards.forgetUnused();
        return found.stream();
    }

    private void look(QueueStatus queue, List<Finding> found) {
        String name = "queue " + Values.shown(queue.queue());
        String next = "lograft queue describe " + Finding.quoted(queue.queue());
        queue.partitions().stream()
                .filter(partition -> !partition.getProblem().isEmpty())
                .findFirst()
                .ifPresent(partition -> found.add(Finding.ofFeature(
                        Severity.DEGRADED,
                        partition.getProblemIsFailing() ? "queue-records-failing" : "queue-blocked",
                        name + " cannot finish records of topic '" + queue.topic() + "': " + partition.getProblem(),
                        next)));
        // A sum that lacks partitions would grow when they answer again.
        long discarded = queue.unknownPartitions() > 0
                ? discards.recent(List.of(queue.queue(), queue.topic()))
                : discards.note(
                        List.of(queue.queue(), queue.topic()),
                        queue.partitions().stream()
                                .mapToLong(QueuePartition::getDiscarded)
                                .sum());
        if (discarded > 0) {
            found.add(Finding.ofFeature(
                    Severity.DEGRADED,
                    "queue-records-discarded",
                    name + " has recently lost " + discarded + " records of topic '" + queue.topic()
                            + "', which were neither accepted nor dead-lettered",
                    next));
        }
        if (queue.oldestMs() > WAITING_MS_MAX) {
            found.add(new Finding(
                    Severity.HINT,
                    "queue-records-waiting",
                    "records of topic '" + queue.topic() + "' have waited " + queue.oldestMs() / 60_000 + " min in "
                            + name,
                    next));
        }
    }
}
