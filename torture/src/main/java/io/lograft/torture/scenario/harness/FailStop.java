package io.lograft.torture.scenario.harness;

import io.lograft.base.real.Fault;
import io.lograft.testkit.Await;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.NodeProcess;
import java.util.concurrent.TimeUnit;

/** What a node does whose disk fails it: it ends by itself, at once, and says so with its exit code. */
public final class FailStop {
    private static final int WORDS_MAX = 200;

    private FailStop() {}

    /** Waits for the end of a node whose disk failed at this time; its last words. */
    public static String await(Bench bench, Report report, NodeProcess node, long failedNs) throws NotInTimeException {
        awaitEnd(bench, report, node);
        inTime(report, TimeUnit.NANOSECONDS.toMillis(bench.nowNs() - failedNs));
        return lastLine(node);
    }

    /** Waits for the end, whenever it comes. */
    public static void awaitEnd(Bench bench, Report report, NodeProcess node) throws NotInTimeException {
        bench.await()
                .until("node " + node.id() + " ends by itself", Await.HANG_MS, () -> node.isAlive() ? "it runs" : null);
        if (node.exitCode() != Fault.EXIT_CODE) {
            report.violated("node " + node.id() + " ended with code " + node.exitCode() + " instead of "
                    + Fault.EXIT_CODE + "; its last words:\n" + node.lastWords());
        }
    }

    public static void inTime(Report report, long ms) {
        report.time("time until a node exits after a disk failure, ms", ms);
    }

    /** The last line that a node printed, or the beginning of it, without a stack trace. */
    public static String lastLine(NodeProcess node) {
        String last = node.lastWords()
                .lines()
                .filter(line -> !line.startsWith("\tat ") && !line.isBlank())
                .reduce("", (before, line) -> line);
        return last.length() > WORDS_MAX ? last.substring(0, WORDS_MAX) + "…" : last;
    }
}
