package io.lograft.torture.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.proto.batch.DeadLetterHeaders;
import io.lograft.proto.batch.RecordHeader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the workers of a queue received and decided, in one order. Thread-safe. */
public final class QueueHistory {
    private final Map<Place, Life> lives = new HashMap<>();
    private long steps;
    private long deliveries;
    private long confirmations;

    /** A record's partition and offset. */
    public record Place(int partition, long offset) {}

    /** A record of the topic. The key matters only for key order, and is null without that. */
    public record Job(Place place, @Nullable String key) {}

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
    }

    private Life life(Place place) {
        return lives.computeIfAbsent(place, first -> new Life());
    }

    public synchronized void onDelivery(Place place) {
        deliveries++;
        life(place).firstDelivery = Math.min(life(place).firstDelivery, ++steps);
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
        Map<String, String> text = new HashMap<>();
        headers.forEach(header -> text.put(header.key(), new String(header.value(), UTF_8)));
        return new Place(
                Integer.parseInt(text.getOrDefault(DeadLetterHeaders.PARTITION, "")),
                Long.parseLong(text.getOrDefault(DeadLetterHeaders.OFFSET, "")));
    }
}
