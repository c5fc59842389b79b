package io.lograft.torture.release;

import io.lograft.torture.release.Outcome.Status;
import java.util.List;

/**
 * The latest run of a step.
 *
 * @param earlierFailures how often the step had failed before
 */
record Result(String commit, long seconds, int earlierFailures, Status status, List<String> notes) {
    static final Result NONE = new Result("", 0, 0, Status.NOT_RUN, List.of());

    Result followedBy(Outcome outcome, String newCommit, long newSeconds) {
        int failures = earlierFailures + (status == Status.FAILED ? 1 : 0);
        return new Result(newCommit, newSeconds, failures, outcome.status(), outcome.notes());
    }

    String summary() {
        return status.label()
                + (status == Status.NOT_RUN ? "" : " in " + seconds + " s on " + commit.substring(0, 8))
                + (earlierFailures == 0 ? "" : "; earlier failures: " + earlierFailures);
    }
}
