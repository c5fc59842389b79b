package io.lograft.cli.cluster;

import io.lograft.base.Address;
import io.lograft.cli.common.AddressConverter;
import io.lograft.client.QuorumChange;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft quorum add}. */
@Command(
        name = "add",
        description = {
            "Add a voter to the metadata quorum.",
            "The node must be running with the controller role. It catches up first. Only one change can "
                    + "run at a time."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft quorum add 4", "  lograft quorum add 4 --node-address controller-4:9093"})
public final class QuorumAdd implements Callable<Integer> {
    @Mixin
    private QuorumAction action;

    @Parameters(paramLabel = "ID", description = "The node ID.")
    private int id;

    @Option(
            names = "--node-address",
            paramLabel = "HOST:PORT",
            converter = AddressConverter.class,
            description = "The node's host and node port. Required for a node that is not a broker.")
    private Address nodeAddress;

    @Override
    public Integer call() throws Exception {
        QuorumChange change = nodeAddress == null ? QuorumChange.add(id) : QuorumChange.add(id, nodeAddress);
        return action.carryOut(change, "added node " + id + " to the quorum", "add node " + id + " to the quorum");
    }
}
