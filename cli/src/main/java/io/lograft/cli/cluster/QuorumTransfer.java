package io.lograft.cli.cluster;

import io.lograft.client.QuorumChange;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft quorum transfer}. */
@Command(
        name = "transfer",
        description = {
            "Make another voter the active controller, for example before maintenance.",
            "Clients are not affected. Metadata changes pause for a fraction of a second."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft quorum transfer", "  lograft quorum transfer 2"})
public final class QuorumTransfer implements Callable<Integer> {
    @Mixin
    private QuorumAction action;

    @Parameters(paramLabel = "ID", arity = "0..1", description = "The node ID. Default: the most up-to-date voter.")
    private Integer id;

    @Override
    public Integer call() throws Exception {
        QuorumChange change = id == null ? QuorumChange.transfer() : QuorumChange.transferTo(id);
        String successor = id == null ? "another voter" : "node " + id;
        return action.carryOut(change, successor + " is the controller", "make " + successor + " the controller");
    }
}
