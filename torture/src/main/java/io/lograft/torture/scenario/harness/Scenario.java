package io.lograft.torture.scenario.harness;

import java.io.IOException;
import java.util.Optional;

/** One way to break a cluster. */
public interface Scenario {
    /** As it is called on the command line. */
    String name();

    /** What it does and demands, in one line. */
    String summary();

    /** The row of the fault matrix in torture/README.md that it shows, such as {@code M07}; it goes by that name too. */
    default Optional<String> row() {
        return Optional.empty();
    }

    /** Whether it begins with a cluster of an older release, which somebody has to name. */
    default boolean needsOlderRelease() {
        return false;
    }

    /** The records per second of its load, unless {@code --rate} is given. */
    default int rate() {
        return 2_000;
    }

    /** Whether it can be done to other brokers than Lograft. */
    default boolean breaksAnyBroker() {
        return false;
    }

    /** Why it cannot run with {@code --secure}; empty if it can. */
    default String obstacleToSecure() {
        return "";
    }

    /** Does all of it, from an empty directory to the verdict, and ends whatever it started. What it finds is noted. */
    void perform(Stage stage, Report report) throws IOException;
}
