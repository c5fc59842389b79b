package io.lograft.torture.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.transaction.JournalEntry.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A consume-transform-produce loop: {@code lograft|kafka ACCESS_FILE TOPIC TRANSACTIONAL_ID NAME JOURNAL RACK}. It aborts every tenth
 * transaction, and continues with new clients after any error. It reads commands from standard input, and exits when that ends.
 */
public final class CopyApplication {
    public static final String GROUP = "copy";
    public static final int TRANSACTION_TIMEOUT_MS = 10_000;

    private static final Logger LOG = LogManager.getLogger(CopyApplication.class);
    private static final int ABORT_EVERY = 10;
    private static final Map<String, String> CONSUMER_OPTIONS = Map.of(
            "group.id", GROUP,
            "isolation.level", "read_committed",
            "auto.offset.reset", "earliest",
            "enable.auto.commit", "false",
            "session.timeout.ms", "6000");

    /** PAUSE flushes the next transaction and keeps it open until COMMIT or ABORT. STOP takes effect between transactions. */
    public enum Command {
        PAUSE,
        COMMIT,
        ABORT,
        STOP
    }

    private final BlockingQueue<Command> commands = new LinkedBlockingQueue<>();
    private final Clock clock = new SystemClock();
    private final String name;
    private final Writer journal;
    private int number;
    private int records;

    private CopyApplication(String name, Writer journal) {
        this.name = name;
        this.journal = journal;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Map<String, String> producerOptions =
                Map.of("transactional.id", args[3], "transaction.timeout.ms", Integer.toString(TRANSACTION_TIMEOUT_MS));
        Map<String, String> consumerOptions = new HashMap<>(CONSUMER_OPTIONS);
        consumerOptions.put("client.rack", args[6]);
        ClientAccess access = ClientAccess.read(Path.of(args[1]));
        try (Writer journal = Files.newBufferedWriter(Path.of(args[5]))) {
            CopyApplication application = new CopyApplication(args[4], journal);
            Thread input = new Thread(application::readCommands, "commands");
            input.setDaemon(true);
            input.start();
            application.run(() -> args[0].equals("kafka")
                    ? new KafkaCopySession(access, args[2], consumerOptions, producerOptions)
                    : new LograftCopySession(access, args[2], consumerOptions, producerOptions));
        }
    }

    private void readCommands() {
        new BufferedReader(new InputStreamReader(System.in, UTF_8))
                .lines()
                .map(Command::valueOf)
                .forEach(commands::add);
        commands.add(Command.STOP);
    }

    private void run(Supplier<CopySession> sessions) throws IOException, InterruptedException {
        while (!commands.contains(Command.STOP)) {
            try (CopySession session = sessions.get()) {
                session.start();
                note(Kind.INITIALIZED);
                while (!commands.contains(Command.STOP)) {
                    copy(session, session.poll(Duration.ofMillis(100)));
                }
            } catch (RuntimeException failure) {
                LOG.warn("Restarting after transaction {}", transaction(), failure);
                note(Kind.FAILED);
            }
        }
    }

    private void copy(CopySession session, List<Input> inputs) throws IOException, InterruptedException {
        if (inputs.isEmpty()) {
            return;
        }
        number++;
        records = inputs.size();
        note(Kind.BEGIN);
        session.write(
                inputs.stream().map(input -> new Output(transaction(), input)).toList(),
                inputs.stream().collect(Collectors.toMap(Input::partition, input -> input.offset() + 1, Math::max)));
        if (shouldCommit(session)) {
            note(Kind.COMMITTING);
            session.commit();
            note(Kind.COMMITTED);
        } else {
            session.abort(inputs.stream().collect(Collectors.toMap(Input::partition, Input::offset, Math::min)));
            note(Kind.ABORTED);
        }
    }

    private boolean shouldCommit(CopySession session) throws IOException, InterruptedException {
        if (commands.peek() == Command.PAUSE) {
            session.flush();
            commands.remove();
            note(Kind.PAUSED);
            return commands.take() == Command.COMMIT;
        }
        // Half of the aborts find all their records in the log; the others race with them.
        if (number % (2 * ABORT_EVERY) == 0) {
            session.flush();
        }
        return number % ABORT_EVERY != 0;
    }

    private String transaction() {
        return name + "/" + number;
    }

    private void note(Kind kind) throws IOException {
        journal.write(new JournalEntry(clock.wallMs(), kind, transaction(), records).toLine());
        journal.flush();
    }
}
