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
            "Takes a node's vote in the metadata quorum, whether it runs or not.",
            "Refused if no majority would be left. If the node is the controller, another one takes over first. Partitions on"
                    + " the node stay where they are."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft quorum remove 3"})
public final class QuorumRemove implements Callable<Integer> {
    @Mixin
    private QuorumAction action;

    @Parameters(paramLabel = "ID", description = "The node's id.")
    private int id;

    @Override
    public Integer call() throws Exception {
        return action.carryOut(QuorumChange.remove(id), "node " + id + " votes no more", "take the vote of node " + id);
    }
}
