package io.lograft.cli.kafka;

import io.lograft.cli.common.Connection;
import io.lograft.cli.config.ConfigOwner;
import io.lograft.client.Admin;
import io.lograft.client.BrokerDescription;
import io.lograft.client.ConfigSetting;
import io.lograft.client.TopicSummary;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** {@code kafka-configs}. */
final class KafkaConfigs implements KafkaDoors.Door {
    private static final String LOGGERS = "broker-loggers";
    private static final List<String> ABSENT = List.of("ip", "client-metrics", "ip-defaults");

    @Override
    public FlagTable flags() {
        FlagTable table = KafkaTarget.flags("Show or change topic and broker settings, quotas and SCRAM credentials.")
                .flag("describe", "Show overridden settings.")
                .flag("all", "With --describe: include defaults.")
                .flag("alter", "Change settings.")
                .value("add-config", "K1=V1,K2=[V2,V3]", "Settings to set. Put values that contain commas in brackets.")
                .value("add-config-file", "FILE", "Properties file with settings to set.")
                .value("delete-config", "K1,K2", "Settings to reset to their defaults.")
                .value("entity-type", "TYPE", "topics, brokers, broker-loggers, groups, users or clients.")
                .value("entity-name", "NAME", "The topic name, broker ID, user name or client ID.")
                .flag("entity-default", "Select the defaults for all brokers, users or clients.")
                .value("topic", "NAME", "The same as --entity-type topics --entity-name NAME.")
                .value("group", "NAME", "The same as --entity-type groups --entity-name NAME.")
                .value("broker", "ID", "The same as --entity-type brokers --entity-name ID.")
                .value("broker-logger", "ID", "The same as --entity-type broker-loggers --entity-name ID.")
                .flag("broker-defaults", "The same as --entity-type brokers --entity-default.")
                .value("user", "NAME", "The same as --entity-type users --entity-name NAME.")
                .value("client", "ID", "The same as --entity-type clients --entity-name ID.")
                .flag("user-defaults", "The same as --entity-type users --entity-default.")
                .flag("client-defaults", "The same as --entity-type clients --entity-default.")
                .flag("force", "Ignored.");
        ABSENT.forEach(name -> table.optional(name, "NAME", "", "Not supported."));
        return table;
    }

    @Override
    public void open(Flags flags) throws Exception {
        String action = flags.action("describe", "alter");
        for (String absent : ABSENT) {
            refuseType(flags.has(absent), "--" + absent);
        }
        if (KafkaUserConfigs.isMeant(flags)) {
            openUsers(action, flags);
            return;
        }
        String type = type(flags);
        try (Connection connection = KafkaTarget.connect(flags, Terminal.standard())) {
            Admin admin = connection.admin();
            List<ConfigOwner> owners = owners(admin, type, flags);
            if (action.equals("describe")) {
                for (ConfigOwner owner : owners) {
                    describe(
                            owner,
                            connection.about(
                                    owner.name(),
                                    () -> owner.settings().describe(admin).join()),
                            flags.has("all"));
                }
                return;
            }
            if (owners.size() != 1) {
                throw new IllegalArgumentException(
                        "an --entity-name or --entity-default must be specified with --alter");
            }
            alter(connection, owners.get(0), flags);
        }
    }

    private static void openUsers(String action, Flags flags) throws IOException {
        KafkaUserConfigs configs = new KafkaUserConfigs(flags);
        try (Connection connection = KafkaTarget.connect(flags, Terminal.standard())) {
            if (action.equals("describe")) {
                configs.describe(connection.admin().security());
            } else {
                Map<String, String> set = added(flags);
                configs.alter(connection.admin().security(), set, removed(flags, set));
            }
        }
    }

    private static String type(Flags flags) {
        if (flags.has("topic")) {
            return "topics";
        }
        if (flags.has("broker") || flags.has("broker-defaults")) {
            return "brokers";
        }
        if (flags.has("broker-logger")) {
            return LOGGERS;
        }
        if (flags.has("group")) {
            return "groups";
        }
        if (!flags.has("entity-type")) {
            throw new IllegalArgumentException("At least one entity type must be specified");
        }
        String type = flags.get("entity-type");
        refuseType(!List.of("topics", "brokers", LOGGERS, "groups").contains(type), "--entity-type " + type);
        return type;
    }

    private static void refuseType(boolean asked, String what) {
        if (asked) {
            throw new IllegalArgumentException(
                    what
                            + " has no settings in Lograft; there are topics, brokers, broker-loggers, groups, users and clients");
        }
    }

    /** Whose settings are meant: one, or all of the type. */
    private static List<ConfigOwner> owners(Admin admin, String type, Flags flags) {
        if (type.equals(LOGGERS)) {
            return List.of(loggers(flags));
        }
        if (type.equals("groups")) {
            String group = flags.get(flags.has("group") ? "group" : "entity-name");
            if (group == null) {
                throw new IllegalArgumentException("an --entity-name must be specified with --entity-type groups");
            }
            return List.of(ConfigOwner.group(group));
        }
        boolean isTopic = type.equals("topics");
        String name = flags.get(isTopic ? "topic" : "broker");
        name = name == null ? flags.get("entity-name") : name;
        if (!isTopic && (flags.has("entity-default") || flags.has("broker-defaults"))) {
            return List.of(ConfigOwner.cluster());
        }
        if (name != null) {
            return List.of(isTopic ? ConfigOwner.topic(name) : ConfigOwner.broker(brokerId(name)));
        }
        List<ConfigOwner> all = new ArrayList<>();
        if (isTopic) {
            admin.listTopics().join().stream()
                    .map(TopicSummary::name)
                    .map(ConfigOwner::topic)
                    .forEach(all::add);
        } else {
            admin.describeCluster().join().brokers().stream()
                    .map(BrokerDescription::id)
                    .map(ConfigOwner::broker)
                    .forEach(all::add);
            all.add(ConfigOwner.cluster());
        }
        return all;
    }

    private static ConfigOwner loggers(Flags flags) {
        String id = flags.get(flags.has("broker-logger") ? "broker-logger" : "entity-name");
        if (id == null) {
            throw new IllegalArgumentException("an --entity-name must be specified with --entity-type " + LOGGERS);
        }
        return ConfigOwner.brokerLoggers(brokerId(id));
    }

    private static int brokerId(String text) {
        try {
            return Integer.parseUnsignedInt(text);
        } catch (NumberFormatException noNumber) {
            throw new IllegalArgumentException(
                    "The entity name for brokers must be a valid integer broker id, found: " + text, noNumber);
        }
    }

    private static void describe(ConfigOwner owner, List<ConfigSetting> settings, boolean all) {
        boolean isCluster = owner.name().isEmpty();
        System.out.println((all ? "All" : isCluster ? "Default" : "Dynamic") + " configs for "
                + (isCluster ? "brokers in the cluster" : owner.toString()) + " are:");
        String source = "DYNAMIC_"
                + (isCluster
                        ? "DEFAULT_BROKER"
                        : owner.type().toUpperCase(Locale.ROOT).replace('-', '_')) + "_CONFIG:";
        for (ConfigSetting setting : settings) {
            if (all || setting.isSet()) {
                String own = setting.isSet() ? source + setting.name() + "=" + setting.value() + ", " : "";
                System.out.println("  " + setting.name() + "=" + setting.value() + " sensitive=false synonyms={" + own
                        + "DEFAULT_CONFIG:" + setting.name() + "=" + setting.defaultValue() + "}");
            }
        }
    }

    private static List<String> removed(Flags flags, Map<String, String> set) {
        List<String> removed = new ArrayList<>();
        for (String names : flags.all("delete-config")) {
            removed.addAll(List.of(names.strip().split("\\s*,\\s*")));
        }
        if (set.isEmpty() && removed.isEmpty()) {
            throw new IllegalArgumentException(
                    "At least one of --add-config, --add-config-file, or --delete-config must be specified with --alter");
        }
        return removed;
    }

    private static void alter(Connection connection, ConfigOwner owner, Flags flags) throws Exception {
        Map<String, String> set = added(flags);
        List<String> removed = removed(flags, set);
        connection.about(
                owner.name(),
                () -> owner.settings()
                        .alter(connection.admin(), set, removed, false)
                        .join());
        System.out.println(
                owner.name().isEmpty()
                        ? "Completed updating default config for brokers in the cluster."
                        : "Completed updating config for " + owner + ".");
    }

    private static Map<String, String> added(Flags flags) throws IOException {
        Map<String, String> set = new LinkedHashMap<>();
        if (flags.has("add-config-file")) {
            ClientProperties file = ClientProperties.read(flags.get("add-config-file"), List.of());
            boolean ofLoggers =
                    flags.has("broker-logger") || flags.all("entity-type").contains("broker-loggers");
            set.putAll(ofLoggers ? file.asWritten() : file.known(name -> true, unused -> {}));
        }
        flags.all("add-config").forEach(words -> set.putAll(ConfigWords.parse(words)));
        return set;
    }
}
