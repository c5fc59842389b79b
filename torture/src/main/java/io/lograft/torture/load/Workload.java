package io.lograft.torture.load;

import io.lograft.base.Clock;
import io.lograft.base.real.LoopThread;
import io.lograft.testkit.Await;
import io.lograft.testkit.NotInTimeException;
import io.lograft.torture.history.HistoryWriter;
import io.lograft.torture.history.Outcome;
import io.lograft.torture.history.SendEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/**
 * Sends records at a fixed rate, whatever comes back: an open loop, over all partitions in turn, and in each partition by
 * two idempotent producers in turn. One thread sends; the clients' threads report.
 */
public final class Workload implements AutoCloseable {
    private static final int PRODUCERS = 2;
    private static final long TICK_MS = 1;
    private static final double NANOS_PER_SECOND = 1e9;

    private final String topic;
    private final int partitions;
    private final int ratePerSecond;
    private final int recordBytes;
    private final HistoryWriter history;
    private final Clock clock;
    private final LoopThread loop;
    private final AckTimes[] acks;
    private final long[] nextValue;
    private final Waits waits = new Waits();
    private final AtomicLong outstanding = new AtomicLong();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicReference<String> latestFailure = new AtomicReference<>("none");

    // Owned by the loop.
    private final Process[] producers = new Process[PRODUCERS];
    private final List<RecordSender> senders = new ArrayList<>();
    private ClusterClient client;
    private long startNs;
    private long sent;
    private boolean sending;

    /** A producer, and its number in the history. */
    private record Process(int number, RecordSender sender, AtomicLong outstanding) {}

    public Workload(ClusterClient client, String topic, LoadShape shape, HistoryWriter history, Clock clock) {
        this.client = client;
        this.topic = topic;
        this.partitions = shape.partitions();
        this.ratePerSecond = shape.ratePerSecond();
        this.recordBytes = shape.recordBytes();
        this.history = history;
        this.clock = clock;
        this.loop = new LoopThread("load", clock, HarnessFault::end);
        this.acks = new AckTimes[partitions];
        for (int partition = 0; partition < partitions; partition++) {
            acks[partition] = new AckTimes();
        }
        this.nextValue = new long[partitions];
    }

    /** Begins to send. */
    public void start() {
        loop.execute(() -> {
            for (int i = 0; i < PRODUCERS; i++) {
                producers[i] = begin();
            }
            startNs = clock.monotonicNs();
            sending = true;
            tick();
        });
    }

    private void tick() {
        if (!sending) {
            return;
        }
        replaceBroken();
        long due = (long) ((clock.monotonicNs() - startNs) / NANOS_PER_SECOND * ratePerSecond);
        while (sent < due) {
            send(producers[(int) (sent / partitions % PRODUCERS)], (int) (sent % partitions));
            sent++;
        }
        loop.schedule(TICK_MS, this::tick);
    }

    private Process begin() {
        senders.add(client.newSender(topic));
        return new Process(senders.size(), senders.get(senders.size() - 1), new AtomicLong());
    }

    private void replaceBroken() {
        for (int i = 0; i < PRODUCERS; i++) {
            if (producers[i].sender().isBroken()) {
                producers[i].sender().close();
                producers[i] = begin();
            }
        }
    }

    private void send(Process producer, int partition) {
        long value = nextValue[partition]++;
        int process = producer.number();
        outstanding.incrementAndGet();
        producer.outstanding().incrementAndGet();
        long begun = clock.monotonicNs();
        history.write(new SendEvent(begun, process, Outcome.INVOKE, partition, value, -1));
        producer.sender().send(partition, Payload.encode(partition, value, recordBytes), new RecordSender.Callback() {
            @Override
            public void acknowledged(long offset) {
                long now = clock.monotonicNs();
                acks[partition].add(now);
                waits.add(begun, now);
                history.write(new SendEvent(now, process, Outcome.OK, partition, value, offset));
                acknowledged.incrementAndGet();
                outstanding.decrementAndGet();
                producer.outstanding().decrementAndGet();
            }

            @Override
            public void failed(boolean definite, Throwable why) {
                Outcome outcome = definite ? Outcome.FAIL : Outcome.INFO;
                history.write(new SendEvent(clock.monotonicNs(), process, outcome, partition, value, -1));
                latestFailure.set(why.toString());
                failures.incrementAndGet();
                outstanding.decrementAndGet();
                producer.outstanding().decrementAndGet();
            }
        });
    }

    /** Continues with producers of another client, and closes the previous ones once their sends have outcomes. */
    public void switchTo(ClusterClient next, Await await, long limitMs) throws NotInTimeException {
        for (Process previous : CompletableFuture.supplyAsync(() -> replaceAll(next), loop::execute)
                .join()) {
            await.until(
                    "a replaced producer is drained",
                    limitMs,
                    () -> previous.outstanding().get() == 0 ? null : previous.outstanding() + " sends wait");
            previous.sender().close();
        }
    }

    private List<Process> replaceAll(ClusterClient next) {
        List<Process> previous = List.of(producers);
        client = next;
        for (int i = 0; i < PRODUCERS; i++) {
            producers[i] = begin();
        }
        return previous;
    }

    /** Waits until at most a tenth of a second's sends lack an outcome. */
    public void awaitNoBacklog(Await await, long limitMs) throws NotInTimeException {
        await.until(
                "the producers have caught up",
                limitMs,
                () -> outstanding.get() <= ratePerSecond / 10 ? null : outstanding.get() + " sends wait");
    }

    /** Stops sending, and waits until every send has its outcome. */
    public void stop(Await await, long limitMs) throws NotInTimeException {
        loop.execute(() -> sending = false);
        await.until(
                "every send has its outcome",
                limitMs,
                () -> outstanding.get() == 0
                        ? null
                        : outstanding.get() + " sends wait; the latest failure: " + latestFailure.get());
    }

    /** The longest time without an acknowledgement on any one partition that overlaps the span. */
    public long longestGapNanos(long from, long to) {
        return longestGapNanos(from, to, IntStream.range(0, partitions));
    }

    /** As above, but of some partitions. */
    public long longestGapNanos(long from, long to, IntStream which) {
        return which.mapToLong(partition -> acks[partition].longestGapNanos(from, to))
                .max()
                .orElse(0);
    }

    /** When the partition had its first acknowledgement after this point in time; -1 if it had none. */
    public long firstAcknowledgedAfter(int partition, long nanos) {
        return acks[partition].firstTimeAfter(nanos);
    }

    /** When every partition had an acknowledgement after this point in time; -1 if one has none yet. */
    public long allAcknowledgedSince(long nanos) {
        long latest = -1;
        for (AckTimes partition : acks) {
            long first = partition.firstTimeAfter(nanos);
            if (first < 0) {
                return -1;
            }
            latest = Math.max(latest, first);
        }
        return latest;
    }

    /** So many percent of the records that were sent since then, and have been acknowledged, were so within this time. */
    public long latencyPercentileNanos(int percent, long since) {
        return waits.percentileNs(percent, since);
    }

    public long acknowledged() {
        return acknowledged.get();
    }

    /** Sends that ended without an acknowledgement. */
    public long failed() {
        return failures.get();
    }

    /** Why the latest send failed, for people. */
    public String latestFailure() {
        return latestFailure.get();
    }

    @Override
    public void close() {
        loop.execute(() -> {
            sending = false;
            senders.forEach(RecordSender::close);
        });
        loop.close();
    }
}
