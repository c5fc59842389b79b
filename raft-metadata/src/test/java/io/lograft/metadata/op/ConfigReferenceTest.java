package io.lograft.metadata.op;

import io.lograft.base.golden.GeneratedFile;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/settings.md} has the settings that are changed while the cluster runs. */
class ConfigReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/settings.md");

    private final StringBuilder page = new StringBuilder("""
            # Topic, cluster, broker and group settings

            These settings are stored in the cluster metadata. Change them at run time with `lograft config set` or `lograft topic config set`.
            For the configuration file, see [node options](options.md). Generated from the tables.
            """);

    @Test
    void thePageMatchesTheTables() throws IOException {
        add("Topics", "lograft config get --topic NAME", TopicConfigs.TABLE);
        add("The cluster", "lograft config get --cluster", ClusterConfigs.CLUSTER);
        add("One broker", "lograft config get --broker ID", ClusterConfigs.BROKER);
        add("Groups and queues", "lograft queue config NAME", GroupConfigs.TABLE);
        GeneratedFile.assertUpToDate(PAGE, page.toString());
    }

    private void add(String title, String command, ConfigTable table) {
        page.append("\n## %s\n\n`%s` shows the effective values.\n\n".formatted(title, command));
        page.append("| setting | default | allowed | meaning |\n|---|---|---|---|\n");
        for (ConfigKey key : table.keys()) {
            page.append("| `%s` | `%s` | %s | %s |\n"
                    .formatted(
                            key.name(),
                            key.defaultValue().isEmpty() ? "\"\"" : key.defaultValue(),
                            allowed(key.type()),
                            key.description()));
        }
    }

    private static String allowed(ConfigType type) {
        if (type instanceof ConfigType.Whole whole) {
            String most = whole.max() == Long.MAX_VALUE ? " or more" : ".." + whole.max();
            return whole.min() + most + (whole.unlimited() ? ", or -1" : "");
        }
        if (type instanceof ConfigType.Matching matching) {
            return matching.allowed();
        }
        if (type instanceof ConfigType.Fraction fraction) {
            return fraction.min() + ".." + fraction.max();
        }
        return "`" + String.join("`, `", ((ConfigType.Choice) type).values()) + "`";
    }
}
