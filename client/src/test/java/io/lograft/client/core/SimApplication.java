package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimRng;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.RebalanceListener;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An application that reads as a member of a group, at its own pace, on a machine of its own. */
final class SimApplication implements RebalanceListener {
    /** What it did of a partition since it was given: from one offset to another. */
    private static final class Work {
        private final long start;
        private long end;

        private Work(long start) {
            this.start = start;
            this.end = start;
        }
    }

    private final String name;
    private final GroupRun run;
    private final SimClient machine;
    private final LograftClient client;
    private final Consumer consumer;
    private final SimRng rng;
    private final boolean autoCommit;
    private final Map<Integer, Work> work = new HashMap<>();
    private long pausedUntilMs;
    private long records;
    private int rebalances;
    private int losses;
    private boolean closed;

    SimApplication(String name, GroupRun run, ConsumerConfig config) {
        this.name = name;
        this.run = run;
        this.machine = new SimClient(run.cluster(), name);
        this.rng = run.scheduler().rng(name);
        this.autoCommit = config.get(ConsumerConfig.ENABLE_AUTO_COMMIT).equals("true");
        this.client = LograftClient.over(
                run.cluster().network().net(machine.node()),
                machine.loop(),
                machine.node().rng("client"),
                run.cluster().addresses(),
                WaitListener.NONE);
        this.consumer = client.consumer(config.with(ConsumerConfig.CLIENT_RACK, name));
        consumer.subscribe(List.of(GroupRun.TOPIC), this);
        poll();
    }

    SimNode node() {
        return machine.node();
    }

    boolean isAlive() {
        return machine.node().isAlive() && !closed;
    }

    List<Integer> partitions() {
        return consumer.assignment().stream()
                .map(TopicPartition::partition)
                .sorted()
                .toList();
    }

    long records() {
        return records;
    }

    int rebalances() {
        return rebalances;
    }

    int losses() {
        return losses;
    }

    void kill() {
        machine.node().kill();
    }

    /** It is busy with what it has polled. */
    void pause(long ms) {
        pausedUntilMs = run.scheduler().nowMs() + ms;
    }

    void close() {
        closed = true;
        machine.loop().execute(client::close);
    }

    private void poll() {
        run.scheduler().schedule(rng.between(1, 40), name + " polls", () -> {
            if (!isAlive()) {
                return;
            }
            if (run.scheduler().nowMs() >= pausedUntilMs && !machine.node().isPaused()) {
                List<ConsumerRecord> polled = pollWithoutWaiting();
                polled.forEach(this::process);
                commit(polled);
            }
            poll();
        });
    }

    /**
     * Even this poll may wait, for the start position of a revoked partition. Simulated time stands still meanwhile, so no wait
     * could end. With the thread interrupted, each ends at once, as if its time were over.
     */
    private List<ConsumerRecord> pollWithoutWaiting() {
        Thread.currentThread().interrupt();
        try {
            return consumer.poll(Duration.ZERO);
        } finally {
            Thread.interrupted();
        }
    }

    private void process(ConsumerRecord record) {
        Work done = work.get(record.partition().partition());
        assertEquals(done.end, record.offset(), () -> name + " skips or repeats in " + record.partition());
        done.end++;
        records++;
        run.done(record);
    }

    private void commit(List<ConsumerRecord> polled) {
        if (autoCommit) {
            return;
        }
        if (polled.isEmpty()) {
            if (rng.chance(100)) {
                consumer.commitAsync().exceptionally(failed -> null);
            }
            return;
        }
        ConsumerRecord last = polled.get(polled.size() - 1);
        // What fails has been given to others.
        (rng.chance(500)
                        ? consumer.commitAsync()
                        : consumer.commitAsync(Map.of(last.partition(), OffsetAndMetadata.after(last))))
                .exceptionally(failed -> null);
    }

    /** The group took an offset from it. */
    void onCommitted(int partition, long before, long now) {
        Work done = work.get(partition);
        assertTrue(now >= before, name + " set partition " + partition + " back from " + before + " to " + now);
        assertTrue(
                done.start <= Math.max(0, before) && now <= done.end,
                name + " committed " + before + " to " + now + " of partition " + partition + ", and did " + done.start
                        + " to " + done.end);
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        rebalances++;
        run.scheduler().note(name + " takes " + partitions);
        partitions.forEach(
                partition -> work.put(partition.partition(), new Work(run.committed(partition.partition()))));
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        rebalances++;
        run.scheduler().note(name + " gives up " + partitions);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        losses++;
        run.scheduler().note(name + " loses " + partitions);
    }
}
