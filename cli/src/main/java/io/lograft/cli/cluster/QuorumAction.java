package io.lograft.cli.cluster;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.QuantityConverters;
import io.lograft.cli.output.Durations;
import io.lograft.client.Admin;
import io.lograft.client.QuorumChange;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What the commands that change the quorum share: they ask for the change until it is done. */
final class QuorumAction {
    private static final long MS_PER_SECOND = 1_000;

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private DryRunOption dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = QuantityConverters.Seconds.class,
            defaultValue = "60",
            description = "How long to wait. The change continues after a timeout. Default: ${DEFAULT-VALUE}.")
    private long timeoutSeconds;

    /**
     * Returns when the change is done.
     *
     * @param done what to say then
     * @param would what to say of a dry run
     */
    int carryOut(QuorumChange change, String done, String would) throws Exception {
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            if (dryRun.isSet()) {
                connection.admin().validateQuorum(change).join();
                terminal.say(dryRun.outcome(done, would));
            } else {
                await(connection.admin(), change, done, terminal, timeoutSeconds * MS_PER_SECOND);
            }
        }
        return ExitCode.DONE;
    }

    static void await(Admin admin, QuorumChange change, String done, Terminal terminal, long limitMs)
            throws CommandFailure {
        Clock clock = new SystemClock();
        long beganMs = clock.monotonicMs();
        String told = "";
        while (true) {
            Optional<String> waiting = admin.alterQuorum(change).join();
            long tookMs = clock.monotonicMs() - beganMs;
            if (waiting.isEmpty()) {
                terminal.say(done + " after " + Durations.seconds(tookMs));
                return;
            }
            if (tookMs >= limitMs) {
                terminal.clear();
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "not done after " + Durations.seconds(limitMs) + ": " + waiting.get()
                                + "; the change continues: repeat the command to wait for it, or see `lograft quorum describe`");
            }
            if (!terminal.isWatched() && !waiting.get().equals(told)) {
                told = waiting.get();
                terminal.say(told);
            }
            terminal.progress(Durations.seconds(tookMs) + ", " + waiting.get());
        }
    }
}
