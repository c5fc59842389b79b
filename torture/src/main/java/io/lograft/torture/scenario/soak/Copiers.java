package io.lograft.torture.scenario.soak;

import io.lograft.testkit.NotInTimeException;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.transaction.CopyProcess;
import io.lograft.torture.transaction.JournalEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Two copy applications in one group, one with each client. Used by one thread. */
final class Copiers implements AutoCloseable {
    private static final int LOGRAFT = 0;
    private static final int KAFKA = 1;

    private final Bench bench;
    private final List<CopyProcess> started = new ArrayList<>();
    private final Map<Integer, CopyProcess> running = new TreeMap<>();

    Copiers(Bench bench) {
        this.bench = bench;
    }

    void start() throws IOException {
        launch(LOGRAFT);
        launch(KAFKA);
    }

    private void launch(int client) throws IOException {
        CopyProcess process = new CopyProcess(
                bench, bench.network().harness(), "copier-" + client, "application-" + started.size(), client == KAFKA);
        started.add(process);
        running.put(client, process);
    }

    /** Kills one, in turn, and starts its successor with the same transactional ID. */
    void replaceOne() throws IOException, InterruptedException {
        int client = started.size() % running.size();
        Objects.requireNonNull(running.get(client)).kill();
        launch(client);
    }

    void awaitCommits() throws IOException, NotInTimeException {
        for (CopyProcess process : running.values()) {
            process.awaitCommit();
        }
    }

    /** Stops them, and returns all journals. */
    List<JournalEntry> finish() throws IOException, InterruptedException {
        for (CopyProcess process : running.values()) {
            process.stop();
        }
        List<JournalEntry> journal = new ArrayList<>();
        for (CopyProcess process : started) {
            journal.addAll(process.journal());
        }
        return journal;
    }

    @Override
    public void close() throws IOException {
        for (CopyProcess process : started) {
            process.close();
        }
    }
}
