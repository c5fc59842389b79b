package io.lograft.torture.release;

import java.util.Collections;
import java.util.List;

/**
 * One command whose result is saved as a whole.
 *
 * @param name unique in its plan, and usable as a file name
 * @param seconds the planned duration on two cores
 * @param command runs in the root of the source tree
 */
record Step(String section, String name, long seconds, List<String> command) {
    /** Determines how the command's output is read. */
    enum Kind {
        SCENARIO,
        /** A scenario on Apache Kafka, whose anomalies are measurements, not failures. */
        REFERENCE,
        SIMULATION,
        MAVEN_TEST,
        /** Only the exit status counts, and whether Maven skipped a test. */
        SCRIPT
    }

    Kind kind() {
        return switch (command.get(0)) {
            case "torture/run" ->
                Collections.indexOfSubList(command, List.of("--broker", "kafka")) < 0 ? Kind.SCENARIO : Kind.REFERENCE;
            case "torture/sim" -> command.contains("--find-canaries") ? Kind.SCRIPT : Kind.SIMULATION;
            case "torture/maven-test" -> Kind.MAVEN_TEST;
            default -> Kind.SCRIPT;
        };
    }

    boolean runsScenario() {
        return kind() == Kind.SCENARIO || kind() == Kind.REFERENCE;
    }

    String commandLine() {
        return String.join(" ", command);
    }
}
