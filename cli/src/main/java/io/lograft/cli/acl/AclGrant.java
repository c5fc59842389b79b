package io.lograft.cli.acl;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.CreateAclsRequest;
import io.lograft.proto.v1.CreateAclsResponse;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lograft acl grant}. */
@Command(
        name = "grant",
        description = {
            "Add ACLs that allow or deny operations.",
            "A producer needs write on its topics. A consumer needs read on its topics and its group."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft acl grant --user alice --topic orders --operation read,write",
            "  lograft acl grant --user billing --topic billing- --group billing- --prefix --operation read",
            "  lograft acl grant --user prometheus --cluster --operation describe"
        })
public final class AclGrant implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private RuleOptions rules;

    @Mixin
    private OutputOption output;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException {
        rules.refuseGlobs();
        List<Acl> acls = rules.acls();
        CreateAclsRequest request = CreateAclsRequest.newBuilder()
                .addAllAcls(acls)
                .setValidateOnly(dryRun.isSet())
                .build();
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            CreateAclsResponse response =
                    connection.admin().security().createAcls(request).join();
            int created = response.getCreated();
            String what = created
                    + (created == 1 ? " ACL" : " ACLs")
                    + (created == acls.size() ? "" : " (" + (acls.size() - created) + " existed)");
            terminal.say(dryRun.outcome("added " + what, "add " + what));
            AclText.print(acls, response.getEnforced(), output);
        }
        return ExitCode.DONE;
    }
}
