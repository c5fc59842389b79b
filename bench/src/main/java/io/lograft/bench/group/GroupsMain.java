package io.lograft.bench.group;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.bench.WorkingDirectory;
import io.lograft.bench.compare.LograftCluster;
import io.lograft.client.LograftClient;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.kafka.KafkaCluster;
import io.lograft.testkit.kafka.KafkaJava;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;

/**
 * {@code compare [GROUPS MEMBERS SECONDS]}: as many commits as Kafka answers, then both at 9 tenths of that rate. {@code
 * commits GROUPS MEMBERS SECONDS RATE}: Lograft alone. {@code rebalance MEMBERS PARTITIONS}: one member more. {@code
 * core}: decisions alone.
 */
public final class GroupsMain {
    private static final String USAGE = "usage: bench/groups compare [GROUPS MEMBERS SECONDS]"
            + " | commits GROUPS MEMBERS SECONDS RATE | rebalance MEMBERS PARTITIONS | core";
    private static final int NODES = 3;
    private static final long WARM_UP_SECONDS = 15;
    private static final double SUSTAINED = 0.9;

    private final Path directory;
    private final Clock clock = new SystemClock();
    private final PrintStream out = System.out;

    private GroupsMain(Path directory) {
        this.directory = directory;
    }

    public static void main(String[] arguments) throws Exception {
        String what = arguments.length == 0 ? "" : arguments[0];
        boolean known = (what.equals("compare") && (arguments.length == 1 || arguments.length == 4))
                || (what.equals("commits") && arguments.length == 5)
                || (what.equals("rebalance") && arguments.length == 3)
                || (what.equals("core") && arguments.length == 1);
        if (!known) {
            System.err.println(USAGE);
            System.exit(2);
        }
        try (WorkingDirectory directory = WorkingDirectory.make(Path.of("/var/tmp/lograft-groups"))) {
            GroupsMain main = new GroupsMain(directory.path());
            switch (what) {
                case "compare" ->
                    main.compare(number(arguments, 1, 100), number(arguments, 2, 3), number(arguments, 3, 20));
                case "commits" ->
                    main.commits(
                            number(arguments, 1, 0),
                            number(arguments, 2, 0),
                            number(arguments, 3, 0),
                            number(arguments, 4, 0));
                case "core" -> new GroupCore(main.clock).run(main.out);
                default -> main.rebalance(number(arguments, 1, 0), number(arguments, 2, 0));
            }
        }
    }

    private static int number(String[] arguments, int index, int usual) {
        return index < arguments.length ? Integer.parseInt(arguments[index]) : usual;
    }

    private void compare(int groups, int members, int seconds) throws Exception {
        double sustained;
        try (GroupContestant kafka = kafka();
                CommitLoad load = new CommitLoad(kafka, "groups", groups, members, clock)) {
            load.run(WARM_UP_SECONDS, 0);
            CommitLoad.Figures most = load.run(seconds, 0);
            sustained = most.perSecond() * SUSTAINED;
            out.println("kafka, as fast as it answers: " + most);
            out.println("kafka, at 9 tenths of that: " + load.run(seconds, sustained));
        }
        try (GroupContestant lograft = lograft();
                CommitLoad load = new CommitLoad(lograft, "groups", groups, members, clock)) {
            load.run(WARM_UP_SECONDS, 0);
            out.println("lograft, as fast as it answers: " + load.run(seconds, 0));
            out.println("lograft, at the same rate as kafka: " + load.run(seconds, sustained));
        }
    }

    private void commits(int groups, int members, int seconds, int rate) throws Exception {
        try (GroupContestant lograft = lograft();
                CommitLoad load = new CommitLoad(lograft, "groups", groups, members, clock)) {
            load.run(WARM_UP_SECONDS, rate);
            out.println("lograft, " + groups + " groups of " + members + ": " + load.run(seconds, rate));
        }
    }

    private void rebalance(int members, int partitions) throws Exception {
        try (LograftCluster cluster = cluster();
                LograftClient client = LograftClient.connect(cluster.bootstrapServers())) {
            new RebalanceRun(client, partitions, clock).run(members, out);
        }
    }

    private LograftCluster cluster() throws IOException {
        return new LograftCluster(directory.resolve("lograft"), Path.of(System.getProperty("lograft.distribution")));
    }

    private GroupContestant lograft() throws IOException {
        return new LograftGroups(cluster());
    }

    private GroupContestant kafka() throws IOException {
        KafkaJava java = new KafkaJava(Path.of(System.getProperty("lograft.kafka")), KafkaJava.AS_SHIPPED);
        LocalCluster cluster = KafkaCluster.start(directory.resolve("kafka"), NODES, java, Map.of());
        return new KafkaGroups(cluster);
    }
}
