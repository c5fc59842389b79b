package io.lograft.bench.compare;

import io.lograft.cli.load.Amount;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.Payload;
import io.lograft.cli.load.SendLoop;
import io.lograft.testkit.Await;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.testkit.cluster.TracedSyncs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** One producer that writes to all partitions in turn, while a node stops, crashes, or has a stalled disk. */
@NullMarked
final class Outage implements Workload {
    static final List<Competitor> COMPETITORS = List.of(Competitor.LOGRAFT, Competitor.LOGRAFT_BASELINE);

    /** The node that was restarted last has not served any records yet. */
    private static final long LEAD_IN_MS = 1_000;

    private static final long AROUND_FAULT_MS = 250;

    /** Longer than a leader waits for a follower, and shorter than {@code disk.stall.timeout.ms}, which would halt the node. */
    private static final String STALL = "delay_enter=30s";

    private final Topic topic;
    private final LograftContestant contestant;
    private final Cell cell;
    private final Payload payload;
    private final LoadProducer producer;
    private final SendLoop sends;

    Outage(Topic topic, Cell cell, Payload payload) {
        this.topic = topic;
        this.contestant = (LograftContestant) topic.contestant();
        this.cell = cell;
        this.payload = payload;
        this.producer = contestant.producerInTurn(topic.name(), cell.partitions(), cell.settings());
        this.sends = new SendLoop(producer, topic.clock(), cell.perSecond());
    }

    @Override
    public LoadFigures run(long ms) {
        LoadFigures figures = sends.send(payload, Amount.ofMs(ms));
        if (sends.failed() > 0) {
            throw new UnacknowledgedException(
                    sends.failed() + " records were not acknowledged; the first: " + sends.firstFailure());
        }
        return figures;
    }

    /** Measures the outage of a block's pair, which counts from 0, and restores the cluster. */
    Slice measure(int pair, long ms) throws IOException, InterruptedException {
        run(LEAD_IN_MS);
        double beforeMs = Collections.max(run(LEAD_IN_MS).longestAckGapMs().values());
        int controller = contestant.controller() + 1;
        int id = cell == Cell.STALLED_DISK
                ? follower(controller, contestant.leader(topic.name()))
                : victim(controller, pair);
        try {
            double pauseMs = longestPauseMs(contestant.node(id), ms);
            System.err.printf(
                    "%s: %s of node %d%s: %.0f ms%n",
                    contestant.name(), cell, id, id == controller ? ", the controller" : "", pauseMs);
            return new Slice(Map.of(Figure.PAUSE, pauseMs, Figure.PAUSE_BEFORE, beforeMs), Map.of());
        } finally {
            contestant.restore(topic.name());
        }
    }

    /** Each node once in a round, and the controller last, so that the role is the same on both sides. */
    static int victim(int controller, int pair) {
        return (controller + pair) % Contestant.REPLICAS + 1;
    }

    static int follower(int controller, int leader) {
        int next = victim(controller, 0);
        return next == leader ? victim(controller, 1) : next;
    }

    /** The load continues until the node has exited. A stall lasts until all records are acknowledged. */
    private double longestPauseMs(NodeProcess node, long ms) throws IOException, InterruptedException {
        FutureTask<Fault> fault = new FutureTask<>(() -> inject(node));
        new Thread(fault, "fault").start();
        List<Double> pausesMs = new ArrayList<>();
        try {
            do {
                pausesMs.addAll(run(ms).longestAckGapMs().values());
            } while (!fault.isDone());
            // The fault may have begun only after the last record.
            pausesMs.addAll(run(AROUND_FAULT_MS).longestAckGapMs().values());
        } finally {
            injected(fault).end();
        }
        return Collections.max(pausesMs);
    }

    private Fault injected(FutureTask<Fault> fault) throws IOException, InterruptedException {
        try {
            return fault.get();
        } catch (ExecutionException failed) {
            throw new IOException("the fault of the cell " + cell + " was not injected: " + failed.getCause(), failed);
        }
    }

    private interface Fault {
        void end() throws InterruptedException;
    }

    private Fault inject(NodeProcess node) throws IOException, InterruptedException, NotInTimeException {
        TimeUnit.MILLISECONDS.sleep(AROUND_FAULT_MS);
        switch (cell) {
            case STOP -> node.terminate();
            case CRASH -> node.kill();
            default -> {
                Process strace = TracedSyncs.attach(
                        node, STALL, List.of(), node.logFile().resolveSibling("syncs.trace"), new Await(topic.clock()));
                return () -> strace.destroyForcibly().waitFor();
            }
        }
        return () -> {};
    }

    @Override
    public void close() {
        producer.close();
    }
}
