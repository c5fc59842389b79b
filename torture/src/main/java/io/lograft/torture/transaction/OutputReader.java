package io.lograft.torture.transaction;

import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.load.RecordReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Reads the output with {@code read_committed}, on its own thread. An empty record ends a partition. Thread-safe. */
public final class OutputReader implements AutoCloseable {
    private static final long POLL_MS = 100;

    private final List<Output> outputs = new ArrayList<>();
    private final Set<Integer> unfinished = new TreeSet<>();
    private final CompletableFuture<Void> reading;
    private volatile boolean closed;

    public OutputReader(ClusterClient client) {
        List<Integer> partitions = IntStream.range(0, Output.PARTITIONS).boxed().toList();
        unfinished.addAll(partitions);
        reading = CompletableFuture.runAsync(
                () -> read(client, partitions), task -> new Thread(task, "output-reader").start());
    }

    private void read(ClusterClient client, List<Integer> partitions) {
        try (RecordReader reader = client.newCommittedReader(Output.TOPIC, partitions)) {
            while (!closed) {
                reader.poll(POLL_MS, (partition, offset, value) -> add(partition, value));
            }
        } catch (Exception failure) {
            throw new IllegalStateException("reading the output failed: " + failure, failure);
        }
    }

    private synchronized void add(int partition, byte[] value) {
        if (value.length == 0) {
            unfinished.remove(partition);
        } else {
            outputs.add(Output.decode(value));
        }
    }

    public synchronized List<Output> outputs() {
        return List.copyOf(outputs);
    }

    public synchronized int count() {
        return outputs.size();
    }

    /** The partitions whose end has not been read. */
    public synchronized Set<Integer> unfinished() {
        return Set.copyOf(unfinished);
    }

    /** Throws if the reader has failed. */
    @Override
    public void close() {
        closed = true;
        reading.join();
    }
}
