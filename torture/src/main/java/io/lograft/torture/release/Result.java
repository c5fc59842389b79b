package io.lograft.torture.release;

import io.lograft.torture.release.Outcome.Status;

/**
 * One entry of the results file.
 *
 * @param earlierFailures how often the step failed on the same sources before it was run again
 */
record Result(Step step, Origin origin, long seconds, int earlierFailures, Outcome outcome) {
    /**
     * What was tested, when and where.
     *
     * @param sources the {@linkplain Sources#of hash of the sources that the step runs}
     */
    record Origin(String commit, String sources, String date, String machine) {}

    static Result notRun(Step step) {
        return new Result(step, new Origin("", "", "", ""), 0, 0, Outcome.of(Status.NOT_RUN));
    }

    /** Whether the step ran on other product sources than these. */
    boolean isOutdatedBy(String sources) {
        return status() != Status.NOT_RUN && !origin.sources().equals(sources);
    }

    Status status() {
        return outcome.status();
    }
}
