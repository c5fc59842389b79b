package io.lograft.cli.config;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.completion.GroupNames;
import io.lograft.cli.completion.TopicNames;
import io.lograft.client.Admin;
import io.lograft.client.ConfigSetting;
import io.lograft.client.ConfigTarget;
import io.lograft.client.NewTopic;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.batch.BatchSizes;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lograft queue config}. */
@Command(
        name = "config",
        description = {"Show or change the settings of a queue, which need not exist yet."},
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft queue config mailer",
            "  lograft queue config mailer --dead-letter-topic orders-dead",
            "  lograft queue config mailer share.delivery.count.limit=10",
            "  lograft queue config mailer --delete share.delivery.count.limit"
        })
@NullMarked
public final class QueueConfig implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Mixin
    private DryRunOption dryRun;

    @Parameters(index = "0", paramLabel = "QUEUE", completionCandidates = GroupNames.class, description = "The queue.")
    private String name;

    @Parameters(index = "1..*", paramLabel = "KEY=VALUE", description = "Settings to change, atomically.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--delete",
            paramLabel = "KEY",
            description = "Return this setting to its default. May be repeated.")
    private List<String> deleted = new ArrayList<>();

    @Option(
            names = "--dead-letter-topic",
            paramLabel = "TOPIC",
            completionCandidates = TopicNames.class,
            description =
                    "Copy records that are rejected, or reach the delivery limit if one is set, to this topic. It is created if it does not exist.")
    private @Nullable String deadLetterTopic;

    @Override
    public Integer call() throws Exception {
        ConfigOwner owner = ConfigOwner.group(name);
        List<String> words = new ArrayList<>();
        if (deadLetterTopic != null) {
            words.add(QueueSettings.DEAD_LETTER_TOPIC + "=" + deadLetterTopic);
        }
        words.addAll(settings);
        if (!deleted.isEmpty() && !words.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "--delete cannot be combined with new settings; run two commands");
        }
        if (!deleted.isEmpty()) {
            ConfigChange.removal(owner, deleted).run(target, dryRun);
        } else if (!words.isEmpty()) {
            ConfigChange change = ConfigChange.setting(spec, owner, words);
            if (deadLetterTopic == null || prepare(deadLetterTopic, change)) {
                change.run(target, dryRun);
            }
        } else {
            try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
                List<ConfigSetting> all =
                        owner.settings().describe(connection.admin()).join();
                new ConfigReport(owner, all, List.of()).print(System.out, output);
            }
        }
        return ExitCode.DONE;
    }

    /** Returns whether the topic exists now. One that was there keeps its settings. */
    private boolean prepare(String topic, ConfigChange change) throws Exception {
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            Admin admin = connection.admin();
            if (admin.listTopics().join().stream()
                    .anyMatch(known -> known.name().equals(topic))) {
                requireConsent(admin, topic);
                return true;
            }
            change.check(connection);
            NewTopic wanted = new NewTopic(topic, NewTopic.DEFAULT, NewTopic.DEFAULT, deadLetterSettings(admin));
            (dryRun.isSet() ? admin.validateTopic(wanted) : admin.createTopic(wanted)).join();
            terminal.say(dryRun.outcome(
                    "created topic " + topic, "create topic " + topic + ", and change the queue's settings"));
            return !dryRun.isSet();
        }
    }

    /** A letter is not compressed, and is larger than its record, so the topic needs more room than the default. A higher default is kept. */
    private static Map<String, String> deadLetterSettings(Admin admin) {
        long bytesMax =
                admin.describeConfig(ConfigTarget.cluster()).exceptionally(unreadable -> List.of()).join().stream()
                        .filter(setting -> setting.name().equals("message.max.bytes")
                                && !setting.value().isEmpty())
                        .mapToLong(setting -> Long.parseLong(setting.value()))
                        .reduce(BatchSizes.BYTES_PORTABLE, Math::max);
        return Map.of(
                QueueSettings.DEAD_LETTER_CONSENT,
                "true",
                "cleanup.policy",
                "delete",
                // A dead letter may be its record's last copy.
                "retention.ms",
                "-1",
                "retention.bytes",
                "-1",
                "max.message.bytes",
                Long.toString(bytesMax));
    }

    /** A user who may not read the topic's settings learns of a problem from {@code queue describe}. */
    private static void requireConsent(Admin admin, String topic) throws CommandFailure {
        List<ConfigSetting> all = admin.describeConfig(ConfigTarget.topic(topic))
                .exceptionally(unreadable -> List.of())
                .join();
        for (ConfigSetting setting : all) {
            if (setting.name().equals(QueueSettings.DEAD_LETTER_CONSENT) && !Boolean.parseBoolean(setting.value())) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "topic " + topic + " takes no dead letters with " + setting.name() + "=" + setting.value()
                                + "; set it to true, or choose another topic");
            }
        }
    }
}
