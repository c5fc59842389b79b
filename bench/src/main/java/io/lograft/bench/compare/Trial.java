package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.cli.load.Amount;
import io.lograft.cli.load.EndToEnd;
import io.lograft.cli.load.LoadConsumer;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.RandomPayload;
import io.lograft.cli.load.ReceiveLoop;
import io.lograft.cli.load.SendLoop;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;

/** One contestant in one cell: its warm-up and its rounds. */
final class Trial {
    private static final double PACE = 1_000;
    private static final double KEYED_PACE = 2_000;
    private static final double TAIL_PACE = 20_000;
    private static final int MANY_PARTITIONS = 300;
    private static final long LEAD_IN_MS = 1_500;
    private static final long IDLE_MS = 5_000;
    private static final int SEED = 17;

    /** A GiB: read for seconds, and still in the page cache. */
    private static final long CATCH_UP_RECORDS = 1 << 20;

    /** Of a round in which records are not acknowledged in time: a disk that is busy writing back does that to some. */
    private static final int ATTEMPTS = 3;

    private final Contestant contestant;
    private final Cell cell;
    private final Clock clock;
    private final Meter meter;
    private final RandomPayload payload;
    private double perSecond;
    private double mostPerSecond;
    private String lasting;
    private int topics;
    private String filled;
    private TransactionLoad transactions;
    private int voidRounds;
    private boolean warmingUp;

    Trial(Contestant contestant, Cell cell, Clock clock, Meter meter) {
        this.contestant = contestant;
        this.cell = cell;
        this.clock = clock;
        this.meter = meter;
        this.payload = new RandomPayload(cell.recordBytes(), SEED);
    }

    Contestant contestant() {
        return contestant;
    }

    int lingerMs() {
        return cell.settings().lingerMs();
    }

    /** Load for so long before anything counts. */
    void warmUp(long ms) throws IOException, InterruptedException {
        if (cell.load() == Cell.Load.CATCH_UP) {
            insist(() -> {
                fill();
                return null;
            });
            long endMs = clock.monotonicMs() + ms;
            while (clock.monotonicMs() < endMs) {
                round(ms);
            }
            return;
        }
        if (cell.load() == Cell.Load.HALF) {
            perSecond = SendLoop.UNLIMITED;
            round(ms);
            mostPerSecond = round(ms / 2).figures().recordsPerSecond();
            return;
        }
        warmingUp = true;
        round(ms);
        warmingUp = false;
    }

    /** How many records a second it took once it was warm, if the cell asks that; else any number does. */
    double mostPerSecond() {
        return mostPerSecond;
    }

    /** The pace of the rounds to come, for a cell that depends on what the others take. */
    void pace(double recordsPerSecond, long ms) throws IOException, InterruptedException {
        perSecond = recordsPerSecond;
        round(ms / 4);
    }

    private void fill() {
        if (filled != null) {
            contestant.deleteTopic(filled);
        }
        filled = newTopic();
        try (LoadProducer producer = producer(filled)) {
            SendLoop sends = new SendLoop(producer, clock, SendLoop.UNLIMITED);
            sends.send(payload, Amount.ofRecords(CATCH_UP_RECORDS));
            refuseFailures(sends);
        }
    }

    /** Deletes the topics that lasted for more than a round. */
    void end() {
        if (transactions != null) {
            transactions.close();
        }
        Stream.of(lasting, filled).filter(Objects::nonNull).forEach(contestant::deleteTopic);
    }

    private String newTopic() {
        String topic = contestant.name() + "-" + cell + "-" + ++topics;
        contestant.createTopic(topic, cell.partitions());
        return topic;
    }

    /** How many rounds, those of the warm-up included, were repeated because records were not acknowledged in time. */
    int voidRounds() {
        return voidRounds;
    }

    /** One round of so long; one that reads takes what it takes. */
    Round round(long ms) throws IOException, InterruptedException {
        return insist(() -> attempt(ms));
    }

    private interface Step<T> {
        T take() throws IOException, InterruptedException;
    }

    private <T> T insist(Step<T> step) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return step.take();
            } catch (UnacknowledgedException missing) {
                if (attempt == ATTEMPTS) {
                    throw missing;
                }
                voidRounds++;
            }
        }
    }

    private Round attempt(long ms) throws IOException, InterruptedException {
        if (cell.load() == Cell.Load.CATCH_UP) {
            return catchUp();
        }
        String topic = lasting == null ? newTopic() : lasting;
        if (cell.partitions() >= MANY_PARTITIONS) {
            // Deleted topics keep their files for a while, and a node has only so many.
            lasting = topic;
        }
        try {
            return switch (cell.load()) {
                case PRODUCE -> produce(topic, SendLoop.UNLIMITED, ms);
                case PACED -> produce(topic, pace(), ms);
                case HALF -> produce(topic, perSecond, ms);
                case TAIL -> endToEnd(topic, TAIL_PACE, ms);
                case TAIL_3 -> besideTwoMore(topic, ms);
                case TRANSACTIONS -> transactions(topic, ms);
                default -> endToEnd(topic, pace(), ms);
            };
        } finally {
            if (lasting == null) {
                contestant.deleteTopic(topic);
            }
        }
    }

    /** The pace that counts is so slow that the JVMs' compilers would not be done with it for an hour. */
    private double pace() {
        if (cell == Cell.KEYED_50_PACED) {
            return KEYED_PACE;
        }
        return warmingUp ? TAIL_PACE : PACE;
    }

    private LoadProducer producer(String topic) {
        return contestant.producer(topic, cell.settings());
    }

    private Round besideTwoMore(String topic, long ms) throws IOException, InterruptedException {
        try (OtherReader second = new OtherReader(contestant.consumerFromNow(topic));
                OtherReader third = new OtherReader(contestant.consumerFromNow(topic))) {
            second.start();
            third.start();
            return endToEnd(topic, TAIL_PACE, ms);
        }
    }

    private Round produce(String topic, double perSecond, long ms) throws IOException {
        if (cell.producers() > 1) {
            try (ManyProducers producers = new ManyProducers(contestant, cell, topic, payload, perSecond, clock)) {
                producers.run(LEAD_IN_MS);
                meter.begin();
                return meter.end(producers.run(ms));
            }
        }
        try (LoadProducer producer = producer(topic)) {
            SendLoop sends = new SendLoop(producer, clock, perSecond);
            sends.send(payload, Amount.ofMs(LEAD_IN_MS));
            meter.begin();
            LoadFigures figures = sends.send(payload, Amount.ofMs(ms));
            refuseFailures(sends);
            return meter.end(figures);
        }
    }

    private Round endToEnd(String topic, double pace, long ms) throws IOException, InterruptedException {
        try (LoadProducer producer = producer(topic);
                LoadConsumer consumer = contestant.consumerFromNow(topic)) {
            SendLoop sends = new SendLoop(producer, clock, pace);
            EndToEnd both = new EndToEnd(sends, consumer, clock);
            both.run(payload, Amount.ofMs(LEAD_IN_MS));
            meter.begin();
            LoadFigures figures = both.run(payload, Amount.ofMs(ms));
            refuseFailures(sends);
            return meter.end(figures);
        }
    }

    private Round transactions(String topic, long ms) throws IOException {
        if (transactions == null) {
            // The producers and their topic last for all rounds: new ones would have to warm up again.
            lasting = topic;
            transactions = new TransactionLoad(cell, topic, payload, clock);
            transactions.connect(contestant);
        }
        transactions.run(LEAD_IN_MS);
        meter.begin();
        return meter.end(transactions.run(ms));
    }

    private Round catchUp() throws IOException {
        try (LoadConsumer consumer = contestant.consumerFromBeginning(filled)) {
            meter.begin();
            LoadFigures figures = new ReceiveLoop(consumer, clock, IDLE_MS).receive(Amount.ofRecords(CATCH_UP_RECORDS));
            if (figures.records() < CATCH_UP_RECORDS) {
                throw new IllegalStateException(contestant.name() + " gave " + figures.records() + " of the "
                        + CATCH_UP_RECORDS + " records that " + filled + " has");
            }
            return meter.end(figures);
        }
    }

    private void refuseFailures(SendLoop sends) {
        if (sends.failed() > 0) {
            throw new UnacknowledgedException(contestant.name() + " did not acknowledge " + sends.failed()
                    + " records; the first: " + sends.firstFailure());
        }
    }
}
