package io.lograft.diagnostics.lag;

import io.lograft.base.TopicPartition;
import io.lograft.client.QueueDescription;
import io.lograft.diagnostics.lag.Diagnosis.Cause;
import io.lograft.proto.v1.QueuePartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Why records wait in a queue. Pure. */
public final class QueueCauses {
    private static final int CAUSES_MAX = 10;
    private static final int HOT_KEY_RECORDS_MIN = 20;

    private QueueCauses() {}

    /** The causes that one description shows. */
    public static List<Cause> of(QueueDescription queue) {
        List<Cause> causes = new ArrayList<>();
        if (queue.group().members().isEmpty() && queue.waiting() > 0) {
            causes.add(new Cause(
                    "no-members",
                    "the queue has no workers, and " + records(queue.waiting()) + " to deliver; start its workers"));
        }
        long unwritten = queue.partitions().stream()
                .mapToLong(QueuePartition::getDeadPending)
                .sum();
        if (causes.isEmpty() && queue.group().members().isEmpty() && unwritten > 0) {
            causes.add(
                    new Cause(
                            "no-members",
                            "the queue has no workers, and " + records(unwritten)
                                    + " to write to the dead-letter topic; start a worker, or a new leader will not write them"));
        }
        queue.partitions().stream()
                .flatMap(each -> of(each).stream())
                .limit(CAUSES_MAX)
                .forEach(causes::add);
        return causes;
    }

    private static Optional<Cause> of(QueuePartition each) {
        TopicPartition name = QueueSample.name(each);
        if (each.getProblemIsFailing()) {
            return Optional.of(new Cause(
                    "failing-records",
                    name + " has " + each.getProblem()
                            + (each.getWindowFull() ? ", and later records wait for room in the window" : "")
                            + "; see the workers' logs, and repair the handler or have it reject such records"));
        }
        if (!each.getProblem().isEmpty() && each.getDeadPending() == 0) {
            return Optional.of(new Cause("unreadable-records", name + " holds back records: " + each.getProblem()));
        }
        if (!each.getProblem().isEmpty()) {
            return Optional.of(new Cause(
                    "dead-letters-blocked",
                    name + " has " + records(each.getDeadPending()) + " to write to the dead-letter topic: "
                            + each.getProblem()));
        }
        if (!each.getWindowFull()) {
            return Optional.empty();
        }
        if (hasHotKey(each)) {
            return Optional.of(hotKey("the window of " + name + " is full, with ", each));
        }
        return Optional.of(
                new Cause(
                        "full-window",
                        "the window of " + name + " is full, with " + records(each.getInFlight()) + " in flight and "
                                + Evidence.number(each.getDelayed())
                                + " delayed; raise share.partition.max.record.locks, add partitions, or give the nodes more heap for delayed records"));
    }

    private static boolean hasHotKey(QueuePartition each) {
        return each.getHotKeyRecords() > each.getInFlight() + each.getDelayed();
    }

    private static Cause hotKey(String lead, QueuePartition each) {
        return new Cause(
                "hot-key",
                lead + records(each.getHotKeyRecords()) + " behind the key of offset " + each.getHotKeyOffset()
                        + "; more workers will not help, so spread the keys or handle that one faster");
    }

    /** What held a partition back in both samples. A single one would name every short transaction, and every burst of one key. */
    private static Optional<Cause> lasting(QueueSample before, QueueSample after, QueuePartition each) {
        TopicPartition name = QueueSample.name(each);
        if (isHeldByTransaction(before, name)
                && isHeldByTransaction(after, name)
                && Objects.equals(
                        before.transactionStarts().get(name),
                        after.transactionStarts().get(name))) {
            return Optional.of(new Cause(
                    "open-transaction",
                    "a transaction that starts at offset "
                            + after.transactionStarts().get(name)
                            + " stayed open, and holds back " + records(each.getWaiting()) + " in " + name
                            + "; see `lograft transaction list --open`"));
        }
        return isHeldByKey(each) && isHeldByKey(before.partitions().get(name))
                ? Optional.of(hotKey(name + " has ", each))
                : Optional.empty();
    }

    private static boolean isHeldByTransaction(QueueSample sample, TopicPartition name) {
        Long start = sample.transactionStarts().get(name);
        QueuePartition each = sample.partitions().get(name);
        return start != null
                && each != null
                && each.getWaiting() > 0
                && each.getInFlight() == 0
                && each.getReadEndOffset() >= start;
    }

    private static boolean isHeldByKey(@Nullable QueuePartition each) {
        return each != null
                && hasHotKey(each)
                && each.getHotKeyRecords() >= HOT_KEY_RECORDS_MIN
                && 2L * each.getHotKeyRecords() > each.getWaiting();
    }

    static Diagnosis between(QueueSample first, QueueSample last, long seconds, List<String> skipped) {
        QueueDescription before = first.queue();
        QueueDescription after = last.queue();
        List<Cause> causes = of(after);
        if (!after.group().members().isEmpty()) {
            after.partitions().stream()
                    .filter(each -> of(each).isEmpty())
                    .flatMap(each -> lasting(first, last, each).stream())
                    .limit(CAUSES_MAX)
                    .forEach(causes::add);
        }
        boolean behind = !causes.isEmpty() || (before.waiting() > 0 && after.waiting() > 0);
        if (causes.isEmpty() && behind && after.waiting() >= before.waiting()) {
            causes.add(new Cause(
                    "slow-consumers",
                    "the waiting records went from " + Evidence.number((double) before.waiting()) + " to "
                            + Evidence.number((double) after.waiting()) + " in " + seconds
                            + " s; add workers, or make them faster"));
        }
        List<TopicPartition> leaderless = after.partitions().stream()
                .filter(each -> each.getWaiting() < 0)
                .map(QueueSample::name)
                .toList();
        boolean known = leaderless.isEmpty();
        if (!known) {
            causes.add(new Cause("no-leader", Evidence.withoutLeader(leaderless)));
        }
        String waiting = known
                ? (behind ? "has " : "keeps up, with ") + records(after.waiting())
                : "has an unknown number of records";
        return new Diagnosis(
                after.group().group(),
                known ? after.waiting() : null,
                seconds,
                (behind || known) ? behind : null,
                "The queue " + waiting + " waiting and " + Evidence.number((double) after.inFlight()) + " in flight."
                        + (after.delayed() > 0 ? " It has delayed " + records(after.delayed()) + "." : ""),
                causes,
                skipped);
    }

    private static String records(long count) {
        return Evidence.number((double) count) + (count == 1 ? " record" : " records");
    }
}
