package io.lograft.bench.compare;

import io.lograft.cli.load.LoadConsumer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Reads all that comes on a thread of its own, and looks at none of it. */
final class OtherReader extends Thread implements AutoCloseable {
    private static final long POLL_MS = 100;

    private final LoadConsumer consumer;
    private volatile boolean over;
    private final AtomicLong received = new AtomicLong();

    private OtherReader(LoadConsumer consumer) {
        super("other-reader");
        this.consumer = consumer;
        setDaemon(true);
    }

    /** Starts a reader at the end of the topic. */
    static OtherReader tail(Topic topic) {
        OtherReader reader = new OtherReader(topic.contestant().consumerFromNow(topic.name()));
        reader.start();
        return reader;
    }

    /** Closes them all at once. */
    static void closeAll(List<OtherReader> readers) {
        readers.forEach(reader -> reader.over = true);
        readers.forEach(OtherReader::close);
    }

    long received() {
        return received.get();
    }

    @Override
    public void run() {
        while (!over) {
            consumer.poll(POLL_MS, value -> received.incrementAndGet());
        }
        consumer.close();
    }

    @Override
    public void close() {
        over = true;
        try {
            join();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }
}
