package io.lograft.torture.release;

import java.util.List;

/**
 * One command whose result is saved as a whole.
 *
 * @param name unique, and usable as a file name
 * @param row the row of the fault matrix, or empty
 * @param minutes the estimated duration on two cores
 * @param command runs in the root of the source tree
 */
record Step(Section section, String name, String row, double minutes, Kind kind, List<String> command) {
    /** Determines how the command's output is read. */
    enum Kind {
        SCENARIO,
        SIMULATION,
        CANARY_SEED,
        MAVEN_TEST,
        /** Only the exit status counts. */
        SCRIPT
    }

    /** The word that follows an option in the command. */
    String argument(String option) {
        return command.get(command.indexOf(option) + 1);
    }
}
