package io.lograft.torture.scenario.stress;

import io.lograft.testkit.ChildProcess;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.cluster.ApplicationProcess;
import io.lograft.torture.load.LoadShape;
import io.lograft.torture.soak.SoakApplication;
import io.lograft.torture.soak.SoakOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The application's process. Used by one thread. */
final class SoakProcess implements AutoCloseable {
    private static final int HEAP_MIB = 192;

    private final Path directory;
    private final ChildProcess process;

    SoakProcess(ClientAccess access, String topic, LoadShape load, long sampleMs, Path directory) throws IOException {
        this.directory = directory;
        this.process = ApplicationProcess.start(
                SoakApplication.class,
                List.of(
                        access.write(directory.resolve("application.properties"))
                                .toString(),
                        topic,
                        Integer.toString(load.partitions()),
                        Integer.toString(load.ratePerSecond()),
                        Integer.toString(load.recordBytes()),
                        Long.toString(sampleMs),
                        directory.toString()),
                HEAP_MIB,
                directory.resolve("application.log"));
    }

    Path historyFile() {
        return directory.resolve(SoakApplication.HISTORY);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** What it has said so far. */
    SoakOutcome outcome() throws IOException {
        return SoakOutcome.read(directory.resolve(SoakApplication.JOURNAL));
    }

    /** Asks it to end, which takes as long as it takes to read everything back. */
    void end(long limitMs) throws IOException {
        process.endInput(Duration.ofMillis(limitMs));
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
