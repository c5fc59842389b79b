package io.lograft.cli.queue;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.completion.GroupNames;
import io.lograft.cli.consume.GapNotices;
import io.lograft.client.Admin;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.QueueDescription;
import io.lograft.diagnostics.redrive.Redrive;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lograft queue redrive}. */
@Command(
        name = "redrive",
        description = {
            "Return a queue's dead letters to their topic, as new records.",
            "Every reader of that topic sees them. Progress is committed in the group lograft-redrive-QUEUE, so the next run begins after them; an interrupted run can repeat some."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft queue redrive mailer --dry-run", "  lograft queue redrive mailer --max-messages 100"})
public final class QueueRedrive implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private DryRunOption dryRun;

    @Parameters(paramLabel = "QUEUE", completionCandidates = GroupNames.class, description = "The queue.")
    private String name;

    @Option(names = "--max-messages", paramLabel = "N", description = "Stop after this many records.")
    private long maxMessages = Long.MAX_VALUE;

    @Option(
            names = "--skip-missing",
            description =
                    "Pass over letters whose record is gone, was aborted, or is refused as too large or invalid, or whose topic the queue does not read. By default the run stops there.")
    private boolean skipMissing;

    @Option(
            names = "--allow-compacted",
            description = "Also return letters to a compacted topic, where each replaces any newer value of its key.")
    private boolean allowCompacted;

    @Option(
            names = "--allow-unverified",
            description =
                    "Also return copies of transactional records that are no longer in their topic, and so may have been aborted.")
    private boolean allowUnverified;

    @Override
    public Integer call() throws Exception {
        if (maxMessages < 0) {
            throw new ParameterException(spec.commandLine(), "--max-messages must be 0 or more, got " + maxMessages);
        }
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            Admin admin = connection.admin();
            QueueDescription queue = connection.aboutGroup(
                    name, () -> admin.queues().describe(name).join());
            String topic = Redrive.deadLetterTopic(admin, name)
                    .orElseThrow(
                            () -> new CommandFailure(
                                    ExitCode.FAILED,
                                    "queue " + name
                                            + " has no dead-letter topic; set one with `lograft queue config --dead-letter-topic`"));
            Optional<String> risk = allowCompacted ? Optional.empty() : Redrive.compactionRisk(admin, queue);
            if (risk.isPresent()) {
                throw new CommandFailure(ExitCode.FAILED, risk.get());
            }
            try (Redrive redrive = new Redrive(
                    connection.client(),
                    ConsumerConfig.defaults(),
                    queue,
                    dryRun.isSet(),
                    allowUnverified,
                    terminal::say,
                    new GapNotices(terminal::say))) {
                redrive.run(topic, maxMessages, skipMissing, () -> true);
                String what = redrive.returned() + " dead letters from topic " + topic;
                terminal.say(dryRun.outcome("returned " + what, "return " + what));
                if (redrive.skipped() > 0 && !skipMissing) {
                    throw new CommandFailure(
                            ExitCode.FAILED,
                            "stopped at a dead letter that cannot be returned; check its topic's settings and your rights on it, or pass over it with --skip-missing");
                }
            }
        }
        return ExitCode.DONE;
    }
}
