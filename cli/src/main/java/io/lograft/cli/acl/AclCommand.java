package io.lograft.cli.acl;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft acl ...}. */
@Command(
        name = "acl",
        description = {
            "Grant, revoke, list and check access rights (ACLs).",
            "An operation needs an ACL that allows it, and none that denies it. Super users need no ACLs."
        },
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft acl grant --user alice --topic orders --operation read,write",
            "  lograft acl check --user alice --topic orders --operation read"
        })
public final class AclCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: grant, revoke, list or check");
    }
}
