package io.lograft.torture.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.proto.QueueDecision;
import io.lograft.proto.batch.DeadLetterHeaders;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.QueueOutcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What the workers of a queue received and decided, in one order. Thread-safe. */
public final class QueueHistory {
    private final Map<Place, Life> lives = new HashMap<>();
    private final LongSupplier wallMs;
    private long steps;
    private long deliveries;
    private long confirmations;

    /** For workers that release without a delay. */
    public QueueHistory() {
        this(() -> 0);
    }

    /** The clock is that of the nodes. */
    public QueueHistory(LongSupplier wallMs) {
        this.wallMs = wallMs;
    }

    /** A record's partition and offset. */
    public record Place(int partition, long offset) {}

    /** A record of the topic. The key matters only for key order, and is null without that. {@code dueMs} is the end of its header's delay, or 0. */
    public record Job(Place place, @Nullable String key, long dueMs) {
        public Job(Place place, @Nullable String key) {
            this(place, key, 0);
        }
    }

    /** A broken invariant, with its first example. */
    public record Violation(String invariant, String example) {}

    private static final class Life {
        private long firstDelivery = Long.MAX_VALUE;
        private long firstAccept = Long.MAX_VALUE;
        /** When the accept or reject that was confirmed had been sent. */
        private long confirmed = -1;

        private boolean accepted;
        private boolean rejectSent;
        private int confirmations;
        private long confirmedAt = Long.MAX_VALUE;
        private boolean returned;
        private long firstDeliveryMs = Long.MAX_VALUE;

        /** The last attempt whose release with a delay was confirmed, and the end of that delay at the earliest. */
        private int delayedAttempt;

        private long delayedUntilMs;
        private boolean early;

        /** Of the reject that was confirmed; null without one. */
        private @Nullable String reason;
    }

    private Life life(Place place) {
        return lives.computeIfAbsent(place, first -> new Life());
    }

    public synchronized void onDelivery(Place place) {
        deliveries++;
        life(place).firstDelivery = Math.min(life(place).firstDelivery, ++steps);
        life(place).firstDeliveryMs = Math.min(life(place).firstDeliveryMs, wallMs.getAsLong());
    }

    /** As {@link #onDelivery(Place)}, for a worker that knows the number of the attempt. */
    public synchronized void onDelivery(Place place, int attempt) {
        onDelivery(place);
        Life life = life(place);
        life.early |= attempt > life.delayedAttempt && wallMs.getAsLong() < life.delayedUntilMs;
    }

    /** Call it before sending any decision, and run the result if that is confirmed. */
    public synchronized Runnable onDecision(Place place, int attempt, QueueDecision decision) {
        Life life = life(place);
        long untilMs = wallMs.getAsLong() + decision.delayMs().orElse(0);
        Runnable finish = switch (decision.outcome()) {
            case QUEUE_OUTCOME_ACCEPT -> onDecision(place, true);
            case QUEUE_OUTCOME_REJECT -> onDecision(place, false);
            default -> () -> {};
        };
        return () -> {
            synchronized (this) {
                finish.run();
                if (decision.outcome() == QueueOutcome.QUEUE_OUTCOME_REJECT) {
                    life.reason = decision.reason();
                } else if (decision.delayMs().isPresent() && attempt > life.delayedAttempt) {
                    life.delayedAttempt = attempt;
                    life.delayedUntilMs = untilMs;
                }
            }
        };
    }

    /** Checks the headers of one dead letter. */
    public synchronized Optional<Violation> checkLetter(List<RecordHeader> headers) {
        String given = life(named(headers)).reason;
        String written = text(headers).getOrDefault(DeadLetterHeaders.REASON, "");
        return given == null || given.equals(written)
                ? Optional.empty()
                : Optional.of(new Violation(
                        "ReasonsArrive",
                        named(headers) + " was rejected with '" + given + "', and its letter has '" + written + "'"));
    }

    /** Call it before sending a fetch, and give the result each record of the response. */
    public synchronized Consumer<Place> onFetch() {
        long step = ++steps;
        return place -> {
            synchronized (this) {
                onDelivery(place);
                life(place).returned |= life(place).confirmedAt < step;
            }
        };
    }

    /** Call it before sending an accept or a reject, and run the result if that is confirmed. */
    public synchronized Runnable onDecision(Place place, boolean accept) {
        long step = ++steps;
        Life life = life(place);
        life.rejectSent |= !accept;
        life.firstAccept = accept ? Math.min(life.firstAccept, step) : life.firstAccept;
        return () -> {
            synchronized (this) {
                life.confirmed = step;
                life.confirmedAt = ++steps;
                life.accepted |= accept;
                life.confirmations++;
                confirmations++;
            }
        };
    }

    public synchronized long deliveries() {
        return deliveries;
    }

    public synchronized long confirmations() {
        return confirmations;
    }

    /**
     * Checks a queue that is empty.
     *
     * @param jobs all records, in order within each partition
     * @param dead the records that the dead-letter topic names
     * @param limited whether the queue has a delivery limit
     */
    public synchronized Optional<Violation> check(List<Job> jobs, Set<Place> dead, boolean limited) {
        Map<String, Long> finishedAfter = new HashMap<>();
        for (Job job : jobs) {
            Life life = life(job.place());
            boolean isDead = dead.contains(job.place());
            if (life.returned || life.confirmations > 1 || (life.accepted && isDead)) {
                return Optional.of(
                        new Violation("NoneReturns", job + " was delivered again after a confirmed acknowledgement"));
            }
            if (!isDead && (life.firstAccept == Long.MAX_VALUE || (life.confirmations > 0 && !life.accepted))) {
                return Optional.of(new Violation("AtLeastOnce", job + " was neither accepted nor dead-lettered"));
            }
            if (isDead && !life.rejectSent && (!limited || life.firstDelivery == Long.MAX_VALUE)) {
                return Optional.of(new Violation(
                        "DeadOnRequest", job + " is dead, but was neither rejected nor tried under a delivery limit"));
            }
            if (life.early || life.firstDeliveryMs < job.dueMs()) {
                return Optional.of(new Violation("NotEarly", job + " was delivered before the end of its delay"));
            }
            String key = job.place().partition() + " " + job.key();
            if (job.key() != null && life.firstDelivery < finishedAfter.getOrDefault(key, -1L)) {
                return Optional.of(new Violation(
                        "KeyOrder", job + " was delivered before an earlier record of its key was finished"));
            }
            finishedAfter.merge(key, life.confirmed >= 0 || isDead ? life.confirmed : life.firstAccept, Math::max);
        }
        return Optional.empty();
    }

    /** The record that a dead letter names. */
    public static Place named(List<RecordHeader> headers) {
        Map<String, String> text = text(headers);
        return new Place(
                Integer.parseInt(text.getOrDefault(DeadLetterHeaders.PARTITION, "")),
                Long.parseLong(text.getOrDefault(DeadLetterHeaders.OFFSET, "")));
    }

    private static Map<String, String> text(List<RecordHeader> headers) {
        Map<String, String> text = new HashMap<>();
        headers.forEach(header -> text.put(header.key(), new String(header.value(), UTF_8)));
        return text;
    }
}
