package io.lograft.cli.broker;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.client.Admin;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft broker unregister}. */
@Command(
        name = "unregister",
        description = {
            "Remove a decommissioned, stopped broker and its settings from the cluster.",
            "Fails while it is in service, is a voter or has replicas. If restarted, it registers as a " + "new broker."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft broker unregister 3"})
public final class BrokerUnregister implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private DryRunOption dryRun;

    @Parameters(paramLabel = "ID", description = "The broker ID (node.id).")
    private int id;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            Admin admin = connection.admin();
            (dryRun.isSet() ? admin.validateUnregistration(id) : admin.unregisterBroker(id)).join();
            terminal.say(dryRun.outcome("unregistered broker " + id, "unregister broker " + id));
        }
        return ExitCode.DONE;
    }
}
