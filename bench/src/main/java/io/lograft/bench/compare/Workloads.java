package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.cli.load.Amount;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.Payload;
import io.lograft.cli.load.RandomPayload;
import io.lograft.cli.load.SendLoop;
import io.lograft.testkit.Commands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Opens the workload of one contestant in one cell, and owns its topics. */
@NullMarked
final class Workloads {
    private static final int SEED = 17;

    private final Contestant contestant;
    private final Cell cell;
    private final Clock clock;
    private final Payload payload;
    private final long backlogRecords;
    private int topics;
    private @Nullable CatchUp backlog;
    private @Nullable Topic topic;
    private @Nullable Workload open;

    Workloads(Contestant contestant, Cell cell, Clock clock, long backlogRecords) throws IOException {
        this.backlogRecords = backlogRecords;
        this.contestant = contestant;
        this.cell = cell;
        this.clock = clock;
        this.payload = cell == Cell.ZSTD_JSON ? flights() : new RandomPayload(cell.recordBytes(), SEED);
    }

    private static Payload flights() throws IOException {
        Path file = Path.of(System.getProperty("lograft.root"), "testdata", "flights.jsonl");
        List<byte[]> lines = Files.readAllLines(file).stream()
                .map(line -> line.getBytes(StandardCharsets.UTF_8))
                .toList();
        int[] next = {0};
        return dueNs -> {
            next[0] = (next[0] + 1) % lines.size();
            return lines.get(next[0]);
        };
    }

    /** The current workload, or a new one, which {@link #release} ends. The rate applies to paced loads. */
    Workload open(double perSecond) throws IOException, InterruptedException {
        if (open == null) {
            open = switch (cell.load()) {
                case PRODUCE, PACED, HALF ->
                    cell.producers() == 1
                            ? new OneProducer(newTopic(), cell, payload, perSecond, 0)
                            : new ManyProducers(newTopic(), cell, payload, perSecond);
                case END_TO_END, TAIL -> new OneProducer(newTopic(), cell, payload, perSecond, 1);
                case TAIL_3 -> new OneProducer(newTopic(), cell, payload, perSecond, 3);
                case FAN_OUT -> new FanOut(newTopic(), cell, payload);
                case QUEUE -> new QueueWork(newTopic(), cell, payload, cell == Cell.QUEUE_100 ? 100 : 1);
                case CATCH_UP -> backlog();
                case COLD_READ -> {
                    CatchUp filled = backlog();
                    yield new ColdRead(new OneProducer(newTopic(), cell, payload, perSecond, 0), filled);
                }
                case TRANSACTIONS -> Callers.transactions(newTopic(), cell, payload);
                case PUBLISH -> publish(newTopic());
                case OUTAGE -> new Outage(newTopic(), cell, payload);
            };
        }
        return open;
    }

    private Workload publish(Topic target) {
        Gateways gateways = contestant.gateways().orElse(null);
        if (gateways == null) {
            return new OneProducer(target, cell, payload, SendLoop.UNLIMITED, 0);
        }
        return cell == Cell.PUBLISH
                ? Callers.publish(target, cell, payload, gateways)
                : Callers.publishStream(target, cell, payload, gateways);
    }

    void closeClients() {
        if (open != null) {
            open.close();
            open = null;
        }
    }

    /** Closes the clients, and deletes the topic that they write to. A backlog stays. */
    void release() throws IOException, InterruptedException {
        closeClients();
        if (topic != null) {
            topic.delete();
            topic = null;
        }
    }

    private Topic newTopic() {
        Topic created = create(cell.partitions());
        topic = created;
        // One record for each partition, so that the load meets none that is still being created.
        try (LoadProducer producer = contestant.producerInTurn(created.name(), cell.partitions())) {
            new SendLoop(producer, clock, SendLoop.UNLIMITED).send(payload, Amount.ofRecords(cell.partitions()));
        }
        return created;
    }

    private CatchUp backlog() throws IOException, InterruptedException {
        if (backlog == null) {
            // Until it is full, a release deletes it.
            Topic filled = create(Cell.CATCH_UP.partitions());
            topic = filled;
            try (OneProducer producer = new OneProducer(filled, Cell.CATCH_UP, payload, SendLoop.UNLIMITED, 0)) {
                producer.send(Amount.ofRecords(backlogRecords));
            }
            Commands.sync();
            topic = null;
            backlog = new CatchUp(filled, backlogRecords);
        }
        return backlog;
    }

    private Topic create(int partitions) {
        String name = contestant.name() + "-" + cell + "-" + ++topics;
        contestant.createTopic(name, partitions, cell.topicSettings());
        return new Topic(contestant, name, clock);
    }
}
