package io.lograft.bench.runner;

import io.lograft.bench.compare.CompareCommand;
import io.lograft.bench.compare.ScaleCommand;
import io.lograft.bench.connect.ConnectCommand;
import io.lograft.bench.group.GroupsCommand;
import io.lograft.bench.key.PublishCost;
import io.lograft.bench.key.ReadLatency;
import io.lograft.bench.link.LinksCommand;
import io.lograft.bench.log.LogBench;
import io.lograft.bench.node.NodeLoad;
import io.lograft.bench.queue.QueuesCommand;
import io.lograft.bench.schema.LookupLatency;
import io.lograft.bench.schema.ValidationCost;
import io.lograft.bench.security.AclCost;
import io.lograft.bench.security.QuotaAccuracy;
import io.lograft.bench.sql.SqlCommand;
import io.lograft.bench.tier.TiersCommand;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Runs the benchmark that the first argument names. The script {@code bench/NAME} runs the benchmark NAME. */
public final class BenchMain {
    static final Map<String, Supplier<Object>> BENCHMARKS = Map.ofEntries(
            Map.entry("compare", CompareCommand::new),
            Map.entry("connect", ConnectCommand::new),
            Map.entry("groups", GroupsCommand::new),
            Map.entry(
                    "keys",
                    () -> group(
                            "Measure message IDs and the key index on three nodes.",
                            new PublishCost(),
                            new ReadLatency())),
            Map.entry("links", LinksCommand::new),
            Map.entry("log", LogBench::new),
            Map.entry("node", NodeLoad::new),
            Map.entry("queues", QueuesCommand::new),
            Map.entry("scale", ScaleCommand::new),
            Map.entry(
                    "schemas",
                    () -> group(
                            "Measure the schema registry of three nodes.", new LookupLatency(), new ValidationCost())),
            Map.entry(
                    "security",
                    () -> group("Measure three nodes with TLS and ACLs.", new AclCost(), new QuotaAccuracy())),
            Map.entry("sql", SqlCommand::new),
            Map.entry("tiers", TiersCommand::new));

    private BenchMain() {}

    public static void main(String[] arguments) {
        String name = arguments.length == 0 ? "" : arguments[0];
        Supplier<Object> benchmark = BENCHMARKS.get(name);
        if (benchmark == null) {
            System.err.println(
                    "there is no benchmark '" + name + "'; name one of " + new TreeSet<>(BENCHMARKS.keySet()));
            System.exit(CommandLine.ExitCode.USAGE);
        } else {
            System.exit(commandLine(name, benchmark.get()).execute(Arrays.copyOfRange(arguments, 1, arguments.length)));
        }
    }

    static CommandLine commandLine(String name, Object benchmark) {
        return withHelp(benchmark).setCommandName("bench/" + name).setCaseInsensitiveEnumValuesAllowed(true);
    }

    private static CommandSpec group(String description, Object... benchmarks) {
        CommandSpec group = CommandSpec.create();
        group.usageMessage().description(description);
        for (Object benchmark : benchmarks) {
            CommandLine member = withHelp(benchmark);
            group.addSubcommand(member.getCommandName(), member);
        }
        return group;
    }

    private static CommandLine withHelp(Object benchmark) {
        CommandLine command = new CommandLine(benchmark);
        command.getCommandSpec().mixinStandardHelpOptions(true).usageMessage().showDefaultValues(true);
        return command;
    }
}
