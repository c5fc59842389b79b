package io.lograft.bench.compare;

import io.lograft.cli.load.Amount;
import io.lograft.cli.load.EndToEnd;
import io.lograft.cli.load.LoadConsumer;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.Payload;
import io.lograft.cli.load.SendLoop;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One producer. If consumers tail the topic, latencies are from produce to consume at the first of them. */
@NullMarked
final class OneProducer implements Workload {
    private final LoadProducer producer;
    private final SendLoop sends;
    private final Payload payload;
    private final List<OtherReader> others = new ArrayList<>();
    private final @Nullable LoadConsumer consumer;
    private final @Nullable EndToEnd endToEnd;

    OneProducer(Topic topic, Cell cell, Payload payload, double perSecond, int consumers) {
        this.producer = topic.contestant().producer(topic.name(), cell.settings());
        this.sends = new SendLoop(producer, topic.clock(), perSecond);
        this.payload = payload;
        this.consumer = consumers == 0 ? null : topic.contestant().consumerFromNow(topic.name());
        this.endToEnd = consumer == null ? null : new EndToEnd(sends, consumer, topic.clock());
        for (int i = 1; i < consumers; i++) {
            others.add(OtherReader.tail(topic));
        }
    }

    @Override
    public LoadFigures run(long ms) throws InterruptedException {
        return send(Amount.ofMs(ms));
    }

    LoadFigures send(Amount amount) throws InterruptedException {
        LoadFigures measurements = endToEnd == null ? sends.send(payload, amount) : endToEnd.run(payload, amount);
        if (sends.failed() > 0) {
            throw new UnacknowledgedException(
                    sends.failed() + " records were not acknowledged; the first: " + sends.firstFailure());
        }
        return measurements;
    }

    @Override
    public void close() {
        OtherReader.closeAll(others);
        if (consumer != null) {
            consumer.close();
        }
        producer.close();
    }
}
