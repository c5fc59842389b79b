package io.lograft.server.health;

import io.lograft.base.Clock;
import io.lograft.base.text.Values;
import io.lograft.diagnostics.health.Finding;
import io.lograft.diagnostics.health.Severity;
import io.lograft.features.api.monitoring.HealthCheck;
import io.lograft.features.api.monitoring.RecentGrowth;
import io.lograft.proto.v1.QueuePartition;
import io.lograft.server.lag.GroupFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The groups and queues of this coordinator that lose records, or cannot finish them. */
public final class GroupProblems implements HealthCheck {
    /** As in the alert LograftQueueRecordsWaiting. */
    private static final long WAITING_MS_MAX = 300_000;

    private final int broker;
    private final Supplier<GroupFigures> figures;
    private final RecentGrowth<List<String>> discards;

    public GroupProblems(int broker, Supplier<GroupFigures> figures, Clock clock) {
        this.broker = broker;
        this.figures = figures;
        this.discards = new RecentGrowth<>(clock, false);
    }

    @Override
    public Stream<Finding> look() {
        GroupFigures now = figures.get();
        List<Finding> found = new ArrayList<>();
        for (GroupFigures.Lag lag : now.lags()) {
            if (lag.deleted() > 0) {
                found.add(Finding.ofFeature(
                        // Abandoned offsets stay, and would otherwise degrade the cluster permanently.
                        lag.hasMember() ? Severity.DEGRADED : Severity.HINT,
                        "unread-records-deleted",
                        lag.deleted() + " offsets of topic '" + lag.topic() + "' were deleted before group "
                                + Values.shown(lag.group())
                                + " committed them; start its consumers, or if it no longer reads the topic, run `lograft group delete-offsets`",
                        "lograft group describe " + Finding.quoted(lag.group())));
            }
        }
        now.queues().forEach(queue -> look(queue, found));
        discards.forgetUnused();
        if (now.leftOut() > 0) {
            found.add(new Finding(
                    Severity.HINT,
                    "groups-unchecked",
                    "broker " + broker + " has not checked " + now.leftOut() + " of its groups and queues",
                    "raise group.lag.series.max, or delete unused groups"));
        }
        return found.stream();
    }

    private void look(GroupFigures.Queue queue, List<Finding> found) {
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
