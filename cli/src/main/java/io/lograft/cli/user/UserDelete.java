package io.lograft.cli.user;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.client.SecurityAdmin;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft user delete}. */
@Command(
        name = "delete",
        description = "Delete a user and end its sessions. Its ACLs and quotas remain.",
        footerHeading = "%nExample:%n",
        footer = "  lograft user delete alice")
public final class UserDelete implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "NAME", converter = Users.NameConverter.class, description = "The user.")
    private String name;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException {
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            SecurityAdmin security = connection.admin().security();
            if (dryRun.isSet()) {
                Users.expect(security, name, true);
            } else {
                security.deleteUser(name).join();
            }
        }
        terminal.say(dryRun.outcome("deleted user " + name + "; its ACLs and quotas remain", "delete user " + name));
        return ExitCode.DONE;
    }
}
