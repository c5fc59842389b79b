package io.lograft.torture.scenario.disk;

import io.lograft.client.LograftClient;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.NodeFiles;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Operator;
import io.lograft.torture.scenario.harness.QuorumUnderTest;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A voter loses what it knows of the metadata quorum while nothing happens there (row M23). It must not vote as if it had
 * never done so: it refuses to start, says what to do, and that makes it a voter again, in a new life.
 */
public final class WipedVoter implements RepeatedFault {
    private static final String METADATA = "metadata";
    private static final long END_LIMIT_MS = 60_000;

    @Override
    public String name() {
        return "wiped-voter";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M23");
    }

    @Override
    public String summary() {
        return "a voter comes back without its metadata directory, or with an empty disk: it refuses to start,"
                + " and votes again after being removed and added";
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        long began = bench.nowNs();
        Operator operator = new Operator(bench, report);
        NodeProcess node = bench.cluster().nodes().get(round % Bench.NODES);
        node.kill();
        boolean everything = round % 2 == 1;
        Path lost = everything ? node.dataDirectory() : node.dataDirectory().resolve(METADATA);
        new NodeFiles(lost, Bench.TOPIC).removeAll();
        refuses(bench, report, node);
        String id = Integer.toString(node.id());
        operator.command("quorum", "remove", id);
        node.start();
        bench.awaitBack(node);
        long added = bench.nowNs();
        operator.command("quorum", "add", id);
        try (LograftClient client = bench.cluster().admin().connect()) {
            QuorumUnderTest.awaitVoters(bench, client, List.of(1, 2, 3));
        }
        long votesMs = TimeUnit.NANOSECONDS.toMillis(bench.nowNs() - added);
        return new Round(
                everything ? "disk wiped" : "metadata wiped",
                "node " + id + " refused to start",
                bench.gapMsSince(began),
                votesMs);
    }

    private static void refuses(Bench bench, Report report, NodeProcess node) throws Exception {
        node.start();
        bench.await()
                .until(
                        "node " + node.id() + " refuses to start",
                        END_LIMIT_MS,
                        () -> node.isAlive() ? "it runs" : null);
        String words = node.lastWords();
        if (node.exitCode() == 0 || !words.contains("lograft quorum remove " + node.id())) {
            report.violated("node " + node.id() + " came back without its metadata, ended with " + node.exitCode()
                    + " and did not say what to do: " + words);
        }
    }
}
