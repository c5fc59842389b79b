package io.lograft.diagnostics.health;

import io.lograft.proto.v1.BrokerProblem;
import io.lograft.proto.v1.ProblemSeverity;

/**
 * One thing that is not as it should be.
 *
 * @param kind names it for machines, for example {@code broker-out-of-service}
 * @param what for people: what it is, with the observed values
 * @param next the command to run next
 * @param blocksRestart whether it is unsafe to restart a node while this lasts
 */
public record Finding(Severity severity, String kind, String what, String next, boolean blocksRestart) {
    /** About nodes and replicas, where everything but a hint makes a restart unsafe. */
    public Finding(Severity severity, String kind, String what, String next) {
        this(severity, kind, what, next, severity != Severity.HINT);
    }

    /** A problem that the restart of a node does not make worse. */
    public static Finding ofFeature(Severity severity, String kind, String what, String next) {
        return new Finding(severity, kind, what, next, false);
    }

    /** A user's name as one argument of a command in {@link #next}. */
    public static String quoted(String name) {
        return "'" + name.replaceAll("\\p{Cc}", "?").replace("'", "'\\''") + "'";
    }

    static Finding of(BrokerProblem problem) {
        Severity severity = switch (problem.getSeverity()) {
            case PROBLEM_SEVERITY_HINT -> Severity.HINT;
            case PROBLEM_SEVERITY_DEGRADED -> Severity.DEGRADED;
            case PROBLEM_SEVERITY_CRITICAL -> Severity.CRITICAL;
            default -> Severity.UNKNOWN;
        };
        return new Finding(
                severity, problem.getKind(), problem.getWhat(), problem.getNext(), problem.getBlocksRestart());
    }

    /** As a broker reports it. */
    public BrokerProblem toProblem() {
        return BrokerProblem.newBuilder()
                .setSeverity(ProblemSeverity.valueOf("PROBLEM_SEVERITY_" + severity.name()))
                .setKind(kind)
                .setWhat(what)
                .setNext(next)
                .setBlocksRestart(blocksRestart)
                .build();
    }
}
