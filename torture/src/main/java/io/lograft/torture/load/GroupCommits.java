package io.lograft.torture.load;

import io.lograft.base.Clock;
import io.lograft.base.real.LoopThread;
import java.time.Duration;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** A member of a consumer group: reads a topic, commits after every poll, and knows when that was confirmed. */
public final class GroupCommits implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(20);

    /** Between two commits: as many as could be would be a load of their own. */
    private static final long PAUSE_MS = 100;

    private final ClusterClient client;
    private final CommittingMember consumer;
    private final Clock clock;
    private final LoopThread loop;

    /** When each commit was confirmed, by when it was sent, in ns. */
    private final ConcurrentSkipListMap<Long, Long> confirmed = new ConcurrentSkipListMap<>();

    private final AtomicLong taken = new AtomicLong();
    private final AtomicReference<String> latestFailure = new AtomicReference<>("none");
    private volatile boolean reading = true;

    /** Takes over the client, and closes it. */
    public GroupCommits(ClusterClient client, String topic, String group, Clock clock) {
        this.client = client;
        this.consumer = client.newMember(topic, group, taken::addAndGet);
        this.clock = clock;
        this.loop = new LoopThread("group-commits", clock, HarnessFault::end);
        loop.execute(this::pollAndCommit);
    }

    private void pollAndCommit() {
        if (!reading) {
            return;
        }
        try {
            if (consumer.poll(POLL)) {
                long sentNs = clock.monotonicNs();
                consumer.commit();
                confirmed.put(sentNs, clock.monotonicNs());
            }
        } catch (RuntimeException notNow) {
            latestFailure.set(notNow.toString());
        }
        loop.schedule(PAUSE_MS, this::pollAndCommit);
    }

    /** Null once a commit was confirmed that was sent after this point in time; else why not. */
    public String obstacle(long sinceNs) {
        return confirmed.higherEntry(sinceNs) == null ? "the latest failure: " + latestFailure.get() : null;
    }

    /** How long after this point in time the first commit was confirmed that was sent after it. */
    public long msUntilConfirmed(long sinceNs) {
        return TimeUnit.NANOSECONDS.toMillis(confirmed.higherEntry(sinceNs).getValue() - sinceNs);
    }

    /** How many partitions the group has taken from this member since it joined. */
    public long taken() {
        return taken.get();
    }

    @Override
    public void close() {
        reading = false;
        loop.execute(consumer::close);
        loop.close();
        client.close();
    }
}
