package io.lograft.cli.cluster;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.base.Address;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Durations;
import io.lograft.cli.output.Json;
import io.lograft.cli.output.Table;
import io.lograft.client.ClusterDescription;
import io.lograft.client.QuorumDescription;
import io.lograft.client.QuorumDescription.VoterDescription;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lograft quorum describe}. */
@Command(
        name = "describe",
        description = {
            "Show the voters of the metadata quorum, their lag and the active controller.",
            "LAG counts metadata log entries. SILENT is the time since the voter last responded to the " + "controller."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft quorum describe", "  lograft quorum describe --output json"})
public final class QuorumDescribe implements Callable<Integer> {
    /** Longer than between any two signs of life of a voter that is well. */
    private static final long SILENT_MS = 2_000;

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws Exception {
        ClusterDescription cluster;
        try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
            cluster = connection.describeWithQuorum();
        }
        QuorumDescription quorum = cluster.quorum()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED,
                        "the quorum has no reachable leader: a majority of its voters, nodes " + cluster.voters()
                                + ", must be running and reach each other"));
        if (output.json()) {
            Json.print(System.out, json -> write(json, quorum));
        } else {
            print(System.out, quorum);
        }
        return ExitCode.DONE;
    }

    private static long answering(QuorumDescription quorum) {
        return quorum.voters().stream()
                .filter(voter -> voter.silentMs() <= SILENT_MS)
                .count();
    }

    private static int majority(QuorumDescription quorum) {
        return quorum.voters().size() / 2 + 1;
    }

    private static long lag(QuorumDescription quorum, VoterDescription voter) {
        return Math.max(0, quorum.commitIndex() - voter.commitIndex());
    }

    private static void print(PrintStream out, QuorumDescription quorum) {
        out.println("controller node " + quorum.leader() + ", epoch " + quorum.term() + "; "
                + quorum.voters().size() + " voters, of which " + majority(quorum) + " must respond and "
                + answering(quorum) + " do; metadata committed up to " + quorum.commitIndex());
        Table table = new Table("VOTER", "NODE ADDRESS", "ROLE", "LAG", "SILENT");
        for (VoterDescription voter : quorum.voters()) {
            table.row(
                    voter.id(),
                    voter.nodeAddress().map(Address::toString).orElse(""),
                    voter.id() == quorum.leader() ? "leader" : "follower",
                    lag(quorum, voter),
                    voter.silentMs() > SILENT_MS ? Durations.coarse(voter.silentMs()) : "");
        }
        table.print(out);
    }

    private static void write(JsonGenerator json, QuorumDescription quorum) throws IOException {
        json.writeStartObject();
        json.writeNumberField("controller", quorum.leader());
        json.writeNumberField("epoch", quorum.term());
        json.writeNumberField("committed", quorum.commitIndex());
        json.writeNumberField("majority", majority(quorum));
        json.writeArrayFieldStart("voters");
        for (VoterDescription voter : quorum.voters()) {
            json.writeStartObject();
            json.writeNumberField("id", voter.id());
            json.writeStringField(
                    "nodeAddress", voter.nodeAddress().map(Address::toString).orElse(null));
            json.writeNumberField("lag", lag(quorum, voter));
            json.writeNumberField("silentMs", voter.silentMs());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
