package io.lograft.cli.broker;

import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.WaitOptions;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lograft broker drain}. */
@Command(
        name = "drain",
        description = {
            "Move leadership off a broker for maintenance, and place no new leaders or partitions on it.",
            "Its replicas keep replicating. It stays drained, across restarts, until `lograft broker resume`."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft broker drain 3",
            "  lograft broker drain 3 --timeout 60 && ssh node3 systemctl stop lograft"
        })
public final class BrokerDrain implements Callable<Integer> {
    @Mixin
    private BrokerTarget broker;

    @Mixin
    private WaitOptions wait;

    @Override
    public Integer call() throws Exception {
        long limitMs = wait.limitMs();
        Terminal terminal = Terminal.standard();
        try (Connection connection = broker.connect(terminal)) {
            Brokers brokers = new Brokers(connection.admin());
            BrokerHoldings before = brokers.one(broker.id());
            broker.ask(connection.admin(), "drained");
            if (broker.dryRun().isSet() || !wait.waits()) {
                terminal.say(broker.dryRun()
                        .outcome(
                                "broker " + broker.id() + " is being drained; `lograft broker list` shows the progress",
                                "take " + before.leaders() + " leaderships off broker " + broker.id()));
                broker.print(brokers.one(broker.id()));
                return ExitCode.DONE;
            }
            BrokerHoldings drained = new BrokerWait(brokers, new SystemClock(), terminal)
                    .await(broker.id(), BrokerWait.LEADERSHIPS, limitMs);
            terminal.say("broker " + broker.id() + " leads nothing and may be stopped; `lograft broker resume "
                    + broker.id() + "` returns it to service");
            broker.print(drained);
        }
        return ExitCode.DONE;
    }
}
