package io.lograft.cli.group;

import io.lograft.base.ErrorCode;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.completion.GroupNames;
import io.lograft.cli.reassign.ReassignmentReport;
import io.lograft.client.Admin;
import io.lograft.client.GroupDescription;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft group delete}. */
@Command(
        name = "delete",
        description = {"Delete empty groups and their offsets.", "If one of them cannot be deleted, none is."},
        footerHeading = "%nExamples:%n",
        footer = {"  lograft group delete radar", "  lograft group delete radar tower --dry-run"})
public class GroupDelete implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private DryRunOption dryRun;

    @Parameters(
            paramLabel = "GROUP",
            arity = "1..*",
            completionCandidates = GroupNames.class,
            description = "The groups.")
    private List<String> names;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            Admin admin = connection.admin();
            List<GroupDescription> groups = new ArrayList<>();
            for (String name : new LinkedHashSet<>(names)) {
                groups.add(
                        connection.aboutGroup(name, () -> describe(admin, name).join()));
            }
            for (GroupDescription group : groups) {
                refuseLiving(group);
            }
            for (GroupDescription group : groups) {
                terminal.say(dryRun.outcome(dryRun.isSet() ? "" : delete(admin, group.group()), would(group)));
            }
        }
        return ExitCode.DONE;
    }

    protected CompletableFuture<GroupDescription> describe(Admin admin, String group) {
        return admin.describeGroup(group);
    }

    private static void refuseLiving(GroupDescription group) throws CommandFailure {
        if (!group.members().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "nothing was deleted: group " + group.group() + " has " + GroupReport.named(group.members())
                            + "; stop them first");
        }
    }

    private static String would(GroupDescription group) {
        return "delete group " + group.group() + ", which has committed offsets in "
                + ReassignmentReport.partitions(group.offsets().size());
    }

    private static String delete(Admin admin, String name) {
        try {
            admin.deleteGroup(name).join();
            return "deleted group " + name;
        } catch (CompletionException failure) {
            if (Connection.isRefusal(failure, ErrorCode.UNKNOWN_GROUP)) {
                return "another client has deleted group " + name + " meanwhile";
            }
            throw failure;
        }
    }
}
