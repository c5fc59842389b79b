package io.lograft.bench.group;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.bench.BenchCommand;
import io.lograft.bench.compare.LograftCluster;
import io.lograft.client.LograftClient;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.kafka.KafkaCluster;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command behind {@code bench/groups}. */
@Command(
        customSynopsis = "bench/groups [--directory=DIR] CELL [NUMBER...]",
        description = {
            "compare [GROUPS MEMBERS SECONDS]: as many commits as Kafka answers, then both systems at 90%% of that rate.",
            "commits GROUPS MEMBERS SECONDS RATE: Lograft alone.",
            "rebalance MEMBERS PARTITIONS: one more member joins and leaves.",
            "core: the coordinator's decisions alone."
        })
@NullMarked
public final class GroupsCommand extends BenchCommand {
    private static final int NODES = 3;
    private static final long WARM_UP_SECONDS = 15;
    private static final double SUSTAINED = 0.9;

    private enum Cell {
        COMPARE(3),
        COMMITS(4),
        REBALANCE(2),
        CORE(0);

        final int numbers;

        Cell(int numbers) {
            this.numbers = numbers;
        }
    }

    @Parameters(index = "0", hidden = true, paramLabel = "CELL")
    private Cell cell;

    @Parameters(index = "1..*", hidden = true, paramLabel = "NUMBER")
    private int[] numbers = {};

    private final Clock clock = new SystemClock();
    private final PrintStream out = System.out;

    @Override
    protected int run(Path work) throws Exception {
        int[] given = cell == Cell.COMPARE && numbers.length == 0 ? new int[] {100, 3, 20} : numbers;
        require(given.length == cell.numbers, "this cell takes " + cell.numbers + " numbers, but got " + given.length);
        switch (cell) {
            case COMPARE -> compare(work, given[0], given[1], given[2]);
            case COMMITS -> commits(work, given[0], given[1], given[2], given[3]);
            case REBALANCE -> rebalance(work, given[0], given[1]);
            case CORE -> new GroupCore(clock).run(out);
        }
        return 0;
    }

    private void compare(Path work, int groups, int members, int seconds) throws Exception {
        double sustained;
        try (GroupContestant kafka = kafka(work);
                CommitLoad load = new CommitLoad(kafka, "groups", groups, members, clock)) {
            load.run(WARM_UP_SECONDS, 0);
            CommitLoad.Figures most = load.run(seconds, 0);
            sustained = most.perSecond() * SUSTAINED;
            out.println("kafka, as fast as it answers: " + most);
            out.println("kafka, at 9 tenths of that: " + load.run(seconds, sustained));
        }
        try (GroupContestant lograft = lograft(work);
                CommitLoad load = new CommitLoad(lograft, "groups", groups, members, clock)) {
            load.run(WARM_UP_SECONDS, 0);
            out.println("lograft, as fast as it answers: " + load.run(seconds, 0));
            out.println("lograft, at the same rate as kafka: " + load.run(seconds, sustained));
        }
    }

    private void commits(Path work, int groups, int members, int seconds, int rate) throws Exception {
        try (GroupContestant lograft = lograft(work);
                CommitLoad load = new CommitLoad(lograft, "groups", groups, members, clock)) {
            load.run(WARM_UP_SECONDS, rate);
            out.println("lograft, " + groups + " groups of " + members + ": " + load.run(seconds, rate));
        }
    }

    private void rebalance(Path work, int members, int partitions) throws Exception {
        try (LograftCluster cluster = cluster(work);
                LograftClient client = LograftClient.connect(cluster.bootstrapServers())) {
            new RebalanceRun(client, partitions, clock).run(members, out);
        }
    }

    private static LograftCluster cluster(Path work) throws IOException {
        return new LograftCluster(work.resolve("lograft"), distribution());
    }

    private static GroupContestant lograft(Path work) throws IOException {
        return new LograftGroups(cluster(work));
    }

    private static GroupContestant kafka(Path work) throws IOException {
        LocalCluster cluster = KafkaCluster.start(work.resolve("kafka"), NODES, kafkaAsShipped(), Map.of());
        return new KafkaGroups(cluster);
    }
}
