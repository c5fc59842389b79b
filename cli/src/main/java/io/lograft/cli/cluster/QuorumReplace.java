package io.lograft.cli.cluster;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.QuantityConverters;
import io.lograft.client.Admin;
import io.lograft.client.ClusterDescription;
import io.lograft.client.QuorumChange;
import io.lograft.client.QuorumDescription.VoterDescription;
import io.lograft.diagnostics.health.Health;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft quorum replace}. */
@NullMarked
@Command(
        name = "replace",
        description = {
            "Replace a voter that has lost its disk: remove it, wait until its node has started empty, and add it again.",
            "Fails if the voter is responding. Repeat the command to continue after an interruption."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft quorum replace 3"})
public final class QuorumReplace implements Callable<Integer> {
    private static final long POLL_MS = 500;

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private DryRunOption dryRun;

    @Parameters(paramLabel = "ID", description = "The node ID.")
    private int id;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = QuantityConverters.Seconds.class,
            defaultValue = "600",
            description = "How long to wait for each step. Default: ${DEFAULT-VALUE}.")
    private long timeoutSeconds;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = Terminal.standard();
        long limitMs = TimeUnit.SECONDS.toMillis(timeoutSeconds);
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            Admin admin = connection.admin();
            boolean voter = check(connection.describeWithQuorum());
            if (dryRun.isSet()) {
                admin.validateQuorum(voter ? QuorumChange.remove(id) : QuorumChange.add(id))
                        .join();
                terminal.say(dryRun.outcome("", "replace voter " + id));
                return ExitCode.DONE;
            }
            if (voter) {
                QuorumAction.await(
                        admin, QuorumChange.remove(id), "removed node " + id + " from the quorum", terminal, limitMs);
            }
            terminal.say("waiting for node " + id + " to start");
            awaitBroker(admin, limitMs);
            QuorumAction.await(admin, QuorumChange.add(id), "added node " + id + " to the quorum", terminal, limitMs);
        }
        return ExitCode.DONE;
    }

    /** Returns whether the node is still a voter. */
    private boolean check(ClusterDescription cluster) throws CommandFailure {
        if (cluster.quorum().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "no controller is responding; a majority of the voters " + cluster.voters() + " must run");
        }
        if (cluster.brokers().stream().noneMatch(broker -> broker.id() == id)) {
            throw new CommandFailure(
                    ExitCode.NOT_FOUND,
                    "no broker has the ID " + id
                            + "; for a node with only the controller role, use `lograft quorum remove` and `lograft quorum add --node-address`");
        }
        Optional<VoterDescription> voter = cluster.quorum().get().voters().stream()
                .filter(each -> each.id() == id)
                .findFirst();
        if (voter.isPresent() && !Health.isSilent(voter.get())) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "voter " + id + " is responding, so it was not replaced; see `lograft quorum describe`");
        }
        // An interrupted replacement leaves an even number.
        if (voter.isEmpty() && cluster.voters().size() % 2 == 1) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "node " + id + " is not one of the voters " + cluster.voters()
                            + ", and needs no replacement; to make it a voter, use `lograft quorum add`");
        }
        return voter.isPresent();
    }

    private void awaitBroker(Admin admin, long limitMs) throws CommandFailure, InterruptedException {
        Clock clock = new SystemClock();
        long beganMs = clock.monotonicMs();
        while (admin.describeCluster().join().brokers().stream()
                .noneMatch(broker -> broker.id() == id && !broker.fenced())) {
            if (clock.monotonicMs() - beganMs >= limitMs) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "node " + id + " is not in service after " + timeoutSeconds
                                + " s, and is no longer a voter; start it and repeat this command");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }
}
