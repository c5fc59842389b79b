package io.lograft.bench.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** One side in one block: its clients and its topic, which stay open but idle while the other side has its turn. */
@NullMarked
final class Trial implements AutoCloseable {
    /** A topic is replaced after this much load, which bounds the disk space. */
    static final long TOPIC_MS = 20_000;

    /** New clients run for at most this long before they are measured. */
    private static final long LEAD_IN_MS = 1_500;

    private final Cell cell;
    private final Meter meter;
    private final Workloads workloads;
    private final List<Slice> slices = new ArrayList<>();
    private double perSecond;
    private double warmPerSecond;
    private long topicMs;

    Trial(Cell cell, Workloads workloads, Meter meter) {
        this.cell = cell;
        this.meter = meter;
        this.workloads = workloads;
        this.perSecond = cell.warmUpPerSecond();
    }

    void warmUp(long ms) throws IOException, InterruptedException {
        warmPerSecond = workloads.open(perSecond).run(ms).recordsPerSecond();
        age(ms);
    }

    /** The rate in the last turn of the warm-up. */
    double warmPerSecond() {
        return warmPerSecond;
    }

    /** Sets the rate of the slices. */
    void endWarmUp(double recordsPerSecond) throws IOException, InterruptedException {
        perSecond = recordsPerSecond;
        if (!cell.keepsTopic()) {
            release();
        }
    }

    Slice measure(long ms) throws IOException, InterruptedException {
        Workload workload = workloads.open(perSecond);
        if (workload instanceof Outage outage) {
            return outage.measure(slices.size(), ms);
        }
        if (topicMs == 0) {
            workload.run(Math.min(LEAD_IN_MS, ms));
        }
        Slice slice = meter.measure(workload, cell, ms);
        age(ms);
        return slice;
    }

    /** Counts a slice whose pair is complete. */
    void keep(Slice slice) {
        slices.add(slice);
    }

    List<Slice> slices() {
        return List.copyOf(slices);
    }

    private void age(long ms) throws IOException, InterruptedException {
        topicMs += ms;
        if (topicMs >= TOPIC_MS && !cell.keepsTopic()) {
            release();
        }
    }

    /** Closes the clients and deletes the topic. The next turn has new ones. */
    void release() throws IOException, InterruptedException {
        workloads.release();
        topicMs = 0;
    }

    /** Closes the clients. The topics end with the cluster. */
    @Override
    public void close() {
        workloads.closeClients();
    }
}
