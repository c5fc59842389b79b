package io.lograft.cli.apply;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.client.Admin;
import io.lograft.client.ConfigSetting;
import io.lograft.client.ConfigTarget;
import io.lograft.client.GroupSummary;
import io.lograft.client.SecurityAdmin;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft export}. */
@Command(
        name = "export",
        description =
                "Print the cluster's settings, topics, users, ACLs, quotas and schemas as a file for `lograft apply`. It has no passwords.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft export > cluster.yaml", "  lograft export --only topics,quotas"})
public final class Export implements Callable<Integer> {
    private static final long GROUPS_LIMIT_S = 3;

    @Mixin
    private ConnectionOptions target;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "SECTION",
            description = "Only these sections: ${COMPLETION-CANDIDATES}. Default: all.")
    private List<Section> only = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        Set<Section> sections = only.isEmpty() ? EnumSet.allOf(Section.class) : EnumSet.copyOf(only);
        if (sections.contains(Section.schemas)) {
            sections.add(Section.registry);
        }
        Terminal terminal = Terminal.standard();
        ClusterContents cluster;
        boolean partial;
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            cluster = ClusterContents.read(connection.admin(), sections);
            Set<Section> empty = emptySections(cluster);
            empty.removeAll(only);
            sections.removeAll(empty);
            SecurityAdmin security = connection.admin().security();
            Caller caller = Caller.of(security);
            caller.requireSettingsOf(
                    cluster.topics().keySet().stream()
                            .filter(Predicate.not(cluster::isOwnTopic))
                            .toList(),
                    security);
            partial =
                    caller.isRestricted() && (sections.contains(Section.topics) || sections.contains(Section.schemas));
            if (only.isEmpty()) {
                reportGroupSettings(connection.admin(), terminal);
            }
        }
        if (partial) {
            System.out.print(
                    "# Only the topics that the exporting user may describe are listed, so no others are pruned.\nkeepTopics: ['*']\n");
        }
        String text = ClusterFileWriter.text(cluster, sections);
        System.out.print(text);
        // Pruning with a truncated file would delete what is missing from it.
        if (System.out.checkError()) {
            throw new IOException("the output could not be written completely; discard it, and check the disk's space");
        }
        if (text.length() > Apply.FILE_MEBIBYTES_MAX << 20) {
            terminal.say("`lograft apply` reads files of up to " + Apply.FILE_MEBIBYTES_MAX
                    + " MiB; split this one between two entries, and give -f for each part");
        }
        List<String> omitted =
                cluster.topics().keySet().stream().filter(cluster::isOwnTopic).toList();
        if (!omitted.isEmpty()) {
            terminal.say("omitted the topics of the cluster and its services: " + String.join(", ", omitted));
        }
        return ExitCode.DONE;
    }

    /** Those to omit. With an empty list, pruning would delete every schema that producers register later. */
    private static Set<Section> emptySections(ClusterContents cluster) {
        Set<Section> empty = EnumSet.noneOf(Section.class);
        if (ClusterFileWriter.config(cluster.settings()).isEmpty()) {
            empty.add(Section.settings);
        }
        if (!cluster.registry().settings().containsKey("")) {
            empty.add(Section.registry);
        }
        if (!cluster.registry().hasSubjects()) {
            empty.add(Section.schemas);
        }
        return empty;
    }

    /** Best effort: an export needs neither the group coordinators nor rights on groups. */
    private static void reportGroupSettings(Admin admin, Terminal terminal) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(GROUPS_LIMIT_S);
        List<String> configured = new ArrayList<>();
        for (GroupSummary group : orEmpty(admin.listGroups(), deadlineNs)) {
            if (deadlineNs - System.nanoTime() > 0
                    && orEmpty(admin.describeConfig(ConfigTarget.group(group.group())), deadlineNs).stream()
                            .anyMatch(ConfigSetting::isSet)) {
                configured.add(group.group());
            }
        }
        if (!configured.isEmpty()) {
            terminal.say(
                    "omitted the settings of queues and groups: " + Terminal.printable(String.join(", ", configured))
                            + "; save them separately, as `lograft queue config NAME` shows them");
        }
    }

    private static <T> List<T> orEmpty(CompletableFuture<List<T>> call, long deadlineNs) {
        return call.orTimeout(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)
                .exceptionally(failure -> List.of())
                .join();
    }
}
