package io.lograft.torture.load;

import io.lograft.base.Clock;
import io.lograft.client.LograftClient;
import io.lograft.client.ProducerConfig;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.history.HistoryWriter;
import io.lograft.torture.history.Outcome;
import io.lograft.torture.history.SendEvent;

/** An application that gives each record only so long to be stored, and wants to hear of it then. Used by one thread. */
public final class ImpatientProducer implements AutoCloseable {
    /** In the history its process is this and its number. */
    private static final int FIRST_PROCESS = 6_000;

    /** Its values are beyond those of any other load. */
    private static final long FIRST_VALUE = 1L << 50;

    private static final int RECORD_BYTES = 100;

    private final LograftClient client;
    private final RecordSender sender;
    private final HistoryWriter history;
    private final Clock clock;
    private final int process;
    private final Waits waits = new Waits();
    private long next;

    /**
     * What it does.
     *
     * @param number of this producer, from 1, unique in the history
     */
    public record Target(String topic, long deliveryTimeoutMs, int number) {}

    public ImpatientProducer(ClientAccess access, Target target, HistoryWriter history, Clock clock) {
        this.client = access.connect();
        String timeout = Long.toString(target.deliveryTimeoutMs());
        this.sender = new LograftSender(
                client.producer(ProducerConfig.defaults().with(ProducerConfig.DELIVERY_TIMEOUT_MS, timeout)),
                target.topic());
        this.history = history;
        this.clock = clock;
        this.process = FIRST_PROCESS + target.number();
        this.next = FIRST_VALUE + ((long) target.number() << 30);
    }

    /** Sends one record, and does not wait. */
    public void send(int partition) {
        long value = next++;
        long now = clock.monotonicNs();
        waits.begin(value, now);
        history.write(new SendEvent(now, process, Outcome.INVOKE, partition, value, -1));
        sender.send(partition, Payload.encode(partition, value, RECORD_BYTES), new RecordSender.Callback() {
            @Override
            public void acknowledged(long offset) {
                end(Outcome.OK, offset);
            }

            @Override
            public void failed(boolean definite, Throwable why) {
                end(definite ? Outcome.FAIL : Outcome.INFO, -1);
            }

            private void end(Outcome outcome, long offset) {
                long ended = clock.monotonicNs();
                waits.end(value, ended);
                history.write(new SendEvent(ended, process, outcome, partition, value, offset));
            }
        });
    }

    /** The longest that any record waited for its outcome; some may wait still. */
    public long longestWaitNs() {
        return waits.longestNs(Long.MIN_VALUE / 2, clock.monotonicNs());
    }

    @Override
    public void close() {
        sender.close();
        client.close();
    }
}
