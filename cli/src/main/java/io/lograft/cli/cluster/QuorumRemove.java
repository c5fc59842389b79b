package io.lograft.cli.cluster;

import io.lograft.client.QuorumChange;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft quorum remove}. */
@Command(
        name = "remove",
        description = {
            "Remove a running or stopped voter from the metadata quorum.",
            "Fails if no majority would remain. If the node is the active controller, another voter takes"
                    + " over first. Its partitions are not moved."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft quorum remove 3"})
public final class QuorumRemove implements Callable<Integer> {
    @Mixin
    private QuorumAction action;

    @Parameters(paramLabel = "ID", description = "The node ID.")
    private int id;

    @Override
    public Integer call() throws Exception {
        return action.carryOut(
                QuorumChange.remove(id),
                "removed node " + id + " from the quorum",
                "remove node " + id + " from the quorum");
    }
}
