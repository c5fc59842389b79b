package io.lograft.cli.reassign;

import io.lograft.base.TopicPartition;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.common.PartitionName;
import io.lograft.cli.common.QuantityConverters;
import io.lograft.cli.completion.TopicNames;
import io.lograft.client.Admin;
import io.lograft.client.PartitionReassignment;
import io.lograft.client.TopicDescription;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lograft topic reassign}. */
@Command(
        name = "reassign",
        description = {
            "Start, list, verify or cancel partition reassignments.",
            "A partition keeps its old replicas until all new replicas are in sync."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft topic reassign flights:3 --replicas 4,5,6 --wait",
            "  lograft topic reassign flights --replicas 1,2,3 --dry-run",
            "  lograft topic reassign flights --brokers 4,5,6 --generate > moves.json",
            "  lograft topic reassign --plan moves.json --throttle 50MB",
            "  lograft topic reassign --plan moves.json --verify",
            "  lograft topic reassign --list",
            "  lograft topic reassign --cancel"
        })
public final class TopicReassign implements Callable<Integer> {
    private static final long MS_PER_SECOND = 1_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Mixin
    private DryRunOption dryRun;

    @Parameters(
            paramLabel = "TOPIC[:PARTITION]",
            arity = "0..1",
            completionCandidates = TopicNames.class,
            description = "The topic, or one partition of it.")
    private String what;

    @ArgGroup(exclusive = true, multiplicity = "1")
    private ReassignmentAction action;

    @Option(
            names = "--throttle",
            paramLabel = "BYTES",
            converter = QuantityConverters.Bytes.class,
            description = {
                "Maximum bytes per second that each broker sends to out-of-sync replicas, across all "
                        + "partitions. Must exceed the produce rate, or they never catch up.",
                "Removed on completion with --wait, otherwise by --verify or --cancel."
            })
    private Long throttle;

    @Option(
            names = "--verify",
            description = "Check that the partitions have the target replicas, and exit with 1 if not. Removes the "
                    + "throttle if no reassignment is in progress.")
    private boolean verify;

    @Option(names = "--wait", description = "Wait until the reassignment completes.")
    private boolean wait;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = QuantityConverters.Seconds.class,
            defaultValue = "600",
            description = "How long to --wait. The reassignment continues after a timeout. Default: ${DEFAULT-VALUE}.")
    private long timeoutSeconds;

    @Option(names = "--generate", description = "Print the plan for --brokers as JSON for --plan, without applying it.")
    private boolean generate;

    @Option(
            names = "--topics-to-move-json-file",
            paramLabel = "FILE",
            description = "With --brokers: the topics as JSON, in the format of kafka-reassign-partitions.")
    private Path topicsFile;

    @Option(
            names = "--save-present",
            paramLabel = "FILE",
            description = "First save the current assignment to a new file, as a rollback plan for --plan.")
    private Path present;

    @Override
    public Integer call() throws Exception {
        Optional<PartitionName> name = what == null ? Optional.empty() : Optional.of(parsed(what));
        check(name);
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            Admin admin = connection.admin();
            CopyThrottle copies = new CopyThrottle(admin, terminal);
            if (verify) {
                verify(admin, plan(admin, name), copies);
                return ExitCode.DONE;
            }
            if (generate) {
                ReassignmentPlan.print(System.out, plan(admin, name));
                return ExitCode.DONE;
            }
            List<PartitionReassignment> found = name.isEmpty()
                    ? act(admin, name, terminal)
                    : connection.about(name.get().topic(), () -> act(admin, name, terminal));
            List<PartitionReassignment> shown = wait && !dryRun.isSet()
                    ? new ReassignmentWait(admin, new SystemClock(), terminal)
                            .await(found, timeoutSeconds * MS_PER_SECOND)
                    : found;
            if (!dryRun.isSet() && (action.isCancel() || (throttle != null && wait))) {
                copies.lift();
            }
            ReassignmentReport.print(System.out, shown, output.json());
        }
        return ExitCode.DONE;
    }

    private void verify(Admin admin, Map<TopicPartition, List<Integer>> plan, CopyThrottle copies) throws Exception {
        ReassignmentCheck check = new ReassignmentCheck(admin, plan);
        ReassignmentReport.print(System.out, check.found(), output.json());
        copies.lift();
        check.require();
    }

    private PartitionName parsed(String text) {
        try {
            return PartitionName.parse(text);
        } catch (IllegalArgumentException malformed) {
            throw new ParameterException(spec.commandLine(), malformed.getMessage());
        }
    }

    private void check(Optional<PartitionName> name) {
        require(!action.hasPlan() || name.isEmpty(), "--plan names its partitions itself: leave " + what + " out");
        require(
                name.isPresent() || !action.hasReplicas(),
                "which partitions? TOPIC or TOPIC:PARTITION is missing, for example flights:3");
        require(
                !verify || action.hasPlan() || action.hasReplicas(),
                "--verify needs the target replicas: --plan or --replicas");
        require(!generate || action.hasBrokers(), "--generate needs the target brokers: --brokers");
        require(topicsFile == null || action.hasBrokers(), "--topics-to-move-json-file requires --brokers");
        require(
                !action.hasBrokers() || (name.isPresent() != (topicsFile != null)),
                "--brokers spreads a TOPIC, or those of --topics-to-move-json-file: give one of them");
        require(
                !action.hasBrokers() || name.isEmpty() || name.get().partition().isEmpty(),
                "--brokers spreads whole topics; for one partition name its --replicas");
        require(timeoutSeconds >= 1, "--timeout is " + timeoutSeconds + ": give 1 second or more");
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }

    private List<PartitionReassignment> act(Admin admin, Optional<PartitionName> name, Terminal terminal)
            throws Exception {
        if (action.isList()) {
            return listed(admin, name, terminal);
        }
        if (action.isCancel()) {
            return cancelled(admin, name, terminal);
        }
        Map<TopicPartition, List<Integer>> plan = plan(admin, name);
        Map<TopicPartition, Optional<List<Integer>>> changes = new LinkedHashMap<>();
        plan.forEach((partition, replicas) -> changes.put(partition, Optional.of(replicas)));
        List<PartitionReassignment> results = present == null || dryRun.isSet()
                ? alter(admin, changes)
                : new WayBack(present, terminal).before(present(admin, plan.keySet()), () -> alter(admin, changes));
        terminal.say(dryRun.outcome(
                ReassignmentReport.begun(results), "reassign " + ReassignmentReport.partitions(results.size())));
        return results;
    }

    private Map<TopicPartition, List<Integer>> plan(Admin admin, Optional<PartitionName> name) throws Exception {
        Collection<String> topics = topicsFile != null
                ? TopicsToMove.read(topicsFile)
                : name.stream().map(PartitionName::topic).toList();
        return action.plan(admin, name.orElse(null), topics);
    }

    private static Map<TopicPartition, List<Integer>> present(Admin admin, Set<TopicPartition> partitions) {
        Map<TopicPartition, List<Integer>> now = new LinkedHashMap<>();
        Set<String> topics = new TreeSet<>();
        partitions.forEach(partition -> topics.add(partition.topic()));
        for (TopicDescription topic : admin.describeTopics(topics).join()) {
            topic.partitions().forEach(each -> {
                TopicPartition id = new TopicPartition(topic.name(), each.partition());
                if (partitions.contains(id)) {
                    now.put(id, PartitionReassignment.of(id, each).target());
                }
            });
        }
        return now;
    }

    private List<PartitionReassignment> alter(Admin admin, Map<TopicPartition, Optional<List<Integer>>> changes) {
        if (dryRun.isSet()) {
            return admin.validatePartitionReassignments(changes).join();
        }
        if (throttle == null) {
            return admin.alterPartitionReassignments(changes).join();
        }
        return new CopyThrottle(admin, Terminal.standard())
                .over(throttle, () -> admin.alterPartitionReassignments(changes).join());
    }

    private List<PartitionReassignment> listed(Admin admin, Optional<PartitionName> name, Terminal terminal) {
        List<PartitionReassignment> underWay = underWay(admin, name);
        if (underWay.isEmpty()) {
            terminal.say("nothing is being reassigned" + of(name));
        }
        return underWay;
    }

    private static String of(Optional<PartitionName> name) {
        return name.map(it -> " of " + it).orElse("");
    }

    private static List<PartitionReassignment> underWay(Admin admin, Optional<PartitionName> name) {
        List<PartitionReassignment> all = admin.listPartitionReassignments(
                        name.map(PartitionName::topic).stream().toList())
                .join();
        return all.stream()
                .filter(each -> name.isEmpty() || name.get().covers(each.partition()))
                .toList();
    }

    private List<PartitionReassignment> cancelled(Admin admin, Optional<PartitionName> name, Terminal terminal) {
        Map<TopicPartition, Optional<List<Integer>>> changes = new LinkedHashMap<>();
        underWay(admin, name).forEach(each -> changes.put(each.partition(), Optional.empty()));
        if (changes.isEmpty()) {
            terminal.say("nothing is being reassigned" + of(name) + ", so nothing was cancelled");
            return List.of();
        }
        List<PartitionReassignment> results = alter(admin, changes);
        terminal.say(dryRun.outcome(
                "cancelled the reassignment of " + ReassignmentReport.partitions(results.size()),
                "cancel the reassignment of " + ReassignmentReport.partitions(results.size())));
        return new ArrayList<>(results);
    }
}
