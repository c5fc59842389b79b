package io.lograft.cli.apply;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.cli.acl.AclText;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.InputFile;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Json;
import io.lograft.client.Admin;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft apply}. */
@Command(
        name = "apply",
        description = {
            "Make settings, topics, users, ACLs, quotas and schemas match YAML files, and print the changes.",
            "Everything is validated before the first change. `lograft export` shows the format."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft apply -f cluster.yaml --dry-run", "  lograft apply -f topics.yaml -f access.yaml --prune"})
public final class Apply implements Callable<Integer> {
    static final int FILE_MEBIBYTES_MAX = 64;
    private static final int PROBLEMS_SHOWN_MAX = 50;

    @Mixin
    private ConnectionOptions target;

    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description = "A cluster file, or - for standard input. May be repeated.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--prune",
            description =
                    "Also delete what the files do not list, in the sections that they have. This deletes topics with their records.")
    private boolean prune;

    @Option(
            names = Pruning.MIRRORS,
            split = ",",
            paramLabel = "TOPIC",
            description = "With --prune, also delete these mirror topics of cluster links. Default: none.")
    private List<String> mirrors = new ArrayList<>();

    @Mixin
    private DryRunOption dryRun;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException, CommandFailure {
        if (!prune && !mirrors.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, Pruning.MIRRORS + " deletes nothing by itself; add " + Plan.PRUNE);
        }
        ClusterFile wanted = read();
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            Admin admin = connection.admin();
            Planner.Planned planned = Planner.plan(wanted, admin, new Pruning(prune, Set.copyOf(mirrors)));
            refuseIfAny(planned.plan().problems());
            carryOut(planned.plan(), admin, terminal);
            if (!planned.enforcesAcls() && !wanted.acls().isEmpty()) {
                AclText.warnNotEnforced();
            }
        }
        return ExitCode.DONE;
    }

    private ClusterFile read() throws IOException, CommandFailure {
        ClusterFileReader reader = new ClusterFileReader(System.getenv());
        for (Path file : files) {
            reader.read(InputFile.read(file, FILE_MEBIBYTES_MAX), file.resolveSibling(""));
        }
        refuseIfAny(reader.problems());
        return reader.wanted();
    }

    private static void refuseIfAny(List<String> problems) throws CommandFailure {
        if (problems.isEmpty()) {
            return;
        }
        StringBuilder message =
                new StringBuilder("nothing was changed, because of " + counted(problems.size(), "problem") + ":");
        problems.stream()
                .limit(PROBLEMS_SHOWN_MAX)
                .forEach(problem -> message.append("\n  ").append(Terminal.printable(problem)));
        throw new CommandFailure(ExitCode.FAILED, message.toString());
    }

    private void carryOut(Plan plan, Admin admin, Terminal terminal) throws IOException {
        List<Change> done = new ArrayList<>();
        try {
            for (Plan.Step step : plan.steps()) {
                if (!dryRun.isSet()) {
                    var unused = step.call().apply(admin).join();
                }
                done.addAll(step.changes());
                if (!output.json()) {
                    step.changes().forEach(change -> System.out.println(change.line()));
                }
            }
        } catch (CompletionException failure) {
            List<Change> all = plan.changes();
            terminal.say("applied " + done.size() + " of " + counted(all.size(), "change") + ", and failed at `"
                    + all.get(done.size()).line() + "`; remove the cause, and run the command again");
            throw failure;
        } finally {
            if (output.json()) {
                printJson(done, plan.unlisted());
            }
        }
        String changes = counted(done.size(), "change");
        terminal.say(done.isEmpty() ? "nothing to change" : dryRun.outcome("applied " + changes, "apply " + changes));
        plan.notes().forEach(note -> terminal.say(Terminal.printable(note)));
        if (!plan.unlisted().isEmpty()) {
            terminal.say("the cluster has more than the files list; --prune --dry-run shows "
                    + counted(plan.unlisted().size(), "further change"));
        }
    }

    private void printJson(List<Change> changes, List<Change> unlisted) throws IOException {
        Json.print(System.out, json -> {
            json.writeStartObject();
            json.writeBooleanField("dryRun", dryRun.isSet());
            write(json, "changes", changes);
            write(json, "unlisted", unlisted);
            json.writeEndObject();
        });
    }

    private static void write(JsonGenerator json, String field, List<Change> changes) throws IOException {
        json.writeArrayFieldStart(field);
        for (Change change : changes) {
            change.write(json);
        }
        json.writeEndArray();
    }

    private static String counted(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
