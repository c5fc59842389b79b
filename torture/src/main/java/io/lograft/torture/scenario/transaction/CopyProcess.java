package io.lograft.torture.scenario.transaction;

import io.lograft.testkit.ChildProcess;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.Host;
import io.lograft.torture.cluster.ApplicationProcess;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.transaction.CopyApplication;
import io.lograft.torture.transaction.CopyApplication.Command;
import io.lograft.torture.transaction.JournalEntry;
import io.lograft.torture.transaction.JournalEntry.Kind;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A running {@link CopyApplication}, and its journal. Used by one thread. */
public final class CopyProcess implements AutoCloseable {
    private static final int HEAP_MIB = 128;
    private static final long GIVE_UP_MS = 90_000;

    private final Bench bench;
    private final Host host;
    private final String transactionalId;
    private final ChildProcess process;
    private final Reader journalFile;
    private final StringBuilder line = new StringBuilder();
    private final List<JournalEntry> journal = new ArrayList<>();

    public CopyProcess(Bench bench, Host host, String transactionalId, String name, boolean kafkaClient)
            throws IOException {
        this.bench = bench;
        this.host = host;
        this.transactionalId = transactionalId;
        Path file = Files.createFile(bench.directory().resolve(name + ".journal"));
        this.journalFile = Files.newBufferedReader(file);
        List<String> arguments = List.of(
                kafkaClient ? "kafka" : "lograft",
                bench.cluster()
                        .admin()
                        .write(bench.directory().resolve(name + ".properties"))
                        .toString(),
                Bench.TOPIC,
                transactionalId,
                name,
                file.toString(),
                bench.cluster().rack(1 + Math.floorMod(transactionalId.hashCode(), Bench.NODES)));
        this.process = ApplicationProcess.start(
                host.command(List.of()),
                CopyApplication.class,
                arguments,
                HEAP_MIB,
                bench.directory().resolve(name + ".log"));
    }

    Host host() {
        return host;
    }

    String transactionalId() {
        return transactionalId;
    }

    /** The complete lines so far. */
    public List<JournalEntry> journal() throws IOException {
        for (int next = journalFile.read(); next >= 0; next = journalFile.read()) {
            if (next == '\n') {
                journal.add(JournalEntry.parse(line.toString()));
                line.setLength(0);
            } else {
                line.append((char) next);
            }
        }
        return Collections.unmodifiableList(journal);
    }

    /** Waits for an entry of this kind at or after an index of the journal, and returns its index. */
    int await(Kind kind, int from) throws NotInTimeException {
        int[] index = {from};
        bench.await().until(transactionalId + " reaches " + kind, GIVE_UP_MS, () -> {
            for (int size = journal().size(); index[0] < size; index[0]++) {
                if (journal.get(index[0]).kind() == kind) {
                    return null;
                }
            }
            return "its log ends:\n" + process.lastWords();
        });
        return index[0];
    }

    /** Waits for the commit of a transaction that begins after this call, and returns its wall-clock time. */
    public long awaitCommit() throws IOException, NotInTimeException {
        int begin = await(Kind.BEGIN, journal().size());
        return journal.get(await(Kind.COMMITTED, begin)).timeMs();
    }

    void send(Command... commands) throws IOException {
        process.send(Stream.of(commands).map(Command::name).collect(Collectors.joining("\n")));
    }

    /** Sends commands that end with PAUSE, and returns the transaction that then stays open. */
    String pause(Command... commands) throws IOException, NotInTimeException {
        int from = journal().size();
        send(commands);
        return journal.get(await(Kind.PAUSED, from)).transaction();
    }

    public void kill() throws IOException {
        process.kill();
    }

    public void stop() throws IOException {
        process.endInput(Duration.ofMillis(GIVE_UP_MS));
    }

    @Override
    public void close() throws IOException {
        process.close();
        journalFile.close();
    }
}
