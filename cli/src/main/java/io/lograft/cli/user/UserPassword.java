package io.lograft.cli.user;

import io.lograft.base.Address;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.credentials.CertificateDirectory;
import io.lograft.cli.local.LocalCluster;
import io.lograft.client.SecurityAdmin;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft user password}. */
@Command(
        name = "password",
        description = "Change a user's password. Sessions that logged in with the old one end.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft user password alice", "  lograft user password billing --password-stdin < password.txt"})
public final class UserPassword implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "NAME", converter = Users.NameConverter.class, description = "The user.")
    private String name;

    @Mixin
    private PasswordOption password;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException {
        Terminal terminal = Terminal.standard();
        String what = "the password of user " + name;
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            SecurityAdmin security = connection.admin().security();
            if (dryRun.isSet()) {
                Users.expect(security, name, true);
                terminal.say(dryRun.outcome("", "change " + what));
                return ExitCode.DONE;
            }
            String secret = password.read();
            security.setPassword(name, secret).join();
            terminal.say("changed " + what);
            updateLocalAdmin(secret, terminal);
        }
        return ExitCode.DONE;
    }

    /** Commands on the local cluster would otherwise be locked out. */
    private void updateLocalAdmin(String secret, Terminal terminal) throws IOException {
        LocalCluster local = LocalCluster.current().orElse(null);
        if (name.equals(CertificateDirectory.ADMIN)
                && local != null
                && local.isSecure()
                && target.addresses().stream()
                        .allMatch(address -> local.clientAddresses()
                                .contains(Address.parse(address.toString().replace("localhost", "127.0.0.1"))))) {
            local.security().storeAdminPassword(secret);
            terminal.say("updated " + local.security().adminConfig());
        }
    }
}
