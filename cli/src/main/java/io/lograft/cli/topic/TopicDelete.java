package io.lograft.cli.topic;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.completion.TopicNames;
import io.lograft.client.Admin;
import io.lograft.client.TopicDescription;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft topic delete}. */
@Command(
        name = "delete",
        description = "Delete a topic and all its records.",
        footerHeading = "%nExample:%n",
        footer = "  lograft topic delete flights")
public final class TopicDelete implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private DryRunOption dryRun;

    @Parameters(paramLabel = "NAME", completionCandidates = TopicNames.class, description = "The topic.")
    private String name;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            connection.about(name, () -> delete(connection.admin(), terminal));
        }
        return ExitCode.DONE;
    }

    private Void delete(Admin admin, Terminal terminal) {
        if (dryRun.isSet()) {
            TopicDescription topic = admin.describeTopic(name).join();
            terminal.say(dryRun.outcome(
                    "", "delete topic " + name + " (" + TopicReport.size(topic) + ") with all its records"));
        } else {
            admin.deleteTopic(name).join();
            terminal.say("deleted topic " + name);
        }
        return null;
    }
}
