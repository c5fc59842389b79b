package io.lograft.torture.scenario.group;

import io.lograft.testkit.ChildProcess;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.cluster.ApplicationProcess;
import io.lograft.torture.group.GroupHistory;
import io.lograft.torture.group.MemberApplication;
import io.lograft.torture.group.MemberJournal;
import io.lograft.torture.scenario.harness.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** One process with a member in each of the two groups, from its start to its end. Used by one thread. */
final class MemberProcess implements AutoCloseable {
    private static final int HEAP_MIB = 64;
    private static final long END_LIMIT_MS = 30_000;

    private final Path directory;
    private final String name;
    private final ChildProcess process;
    private long diedMs = Long.MAX_VALUE;

    MemberProcess(Class<?> application, ClientAccess access, String topic, String name, Path directory)
            throws IOException {
        this.directory = directory;
        this.name = name;
        this.process = ApplicationProcess.start(
                application,
                List.of(
                        access.write(directory.resolve(name + ".properties")).toString(),
                        topic,
                        name,
                        directory.toString()),
                HEAP_MIB,
                directory.resolve(name + ".log"));
    }

    String name() {
        return name;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** @param nowMs wall-clock time right before */
    void kill(long nowMs) throws IOException {
        diedMs = nowMs;
        process.kill();
    }

    void stop() throws IOException {
        process.stop();
    }

    void resume() throws IOException {
        process.resume();
    }

    /** Has it leave its groups in good order. */
    void leave() throws IOException {
        process.endInput(Duration.ofMillis(END_LIMIT_MS));
    }

    /** Adds what it wrote as a member of this group, and notes exceptions that reached it. */
    void addTo(GroupHistory history, String group, Report report) throws IOException {
        Path journal = MemberApplication.journal(directory, name, group);
        MemberJournal.Contents contents = MemberJournal.read(journal);
        history.add(name, contents.events(), diedMs);
        contents.failures()
                .forEach(failure ->
                        report.violated("an exception reached " + name + " of the " + group + " group: " + failure));
    }

    /** The end of what it printed. */
    String lastWords() {
        return process.lastWords();
    }

    @Override
    public void close() {
        process.close();
    }
}
