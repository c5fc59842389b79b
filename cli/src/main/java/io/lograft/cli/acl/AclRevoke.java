package io.lograft.cli.acl;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.client.SecurityAdmin;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.DeleteAclsRequest;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lograft acl revoke}. */
@Command(
        name = "revoke",
        description = {
            "Remove the ACLs that `lograft acl grant` adds with the same options.",
            "Other ACLs may still allow the operation; check with `lograft acl check`. Exits with 5 if"
                    + " none of the ACLs exists."
        },
        footerHeading = "%nExample:%n",
        footer = "  lograft acl revoke --user alice --topic orders --operation write")
public final class AclRevoke implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private RuleOptions rules;

    @Mixin
    private OutputOption output;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException, CommandFailure {
        List<Acl> acls = rules.acls();
        DeleteAclsRequest request = DeleteAclsRequest.newBuilder()
                .addAllFilters(acls)
                .setValidateOnly(dryRun.isSet())
                .build();
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            SecurityAdmin security = connection.admin().security();
            // Asked first, since callers may revoke their own right to ask.
            boolean enforced = security.listAcls(acls.get(0)).join().getEnforced();
            List<Acl> deleted = security.deleteAcls(request).join();
            if (deleted.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.NOT_FOUND,
                        "there is no ACL to " + AclText.sentence(acls.get(0))
                                + "; `lograft acl list` shows those that exist");
            }
            String what = deleted.size()
                    + (deleted.size() == 1 ? " ACL" : " ACLs")
                    + (deleted.size() == acls.size() ? "" : " (" + (acls.size() - deleted.size()) + " did not exist)");
            terminal.say(dryRun.outcome("removed " + what, "remove " + what));
            AclText.print(deleted, enforced, output);
        }
        return ExitCode.DONE;
    }
}
