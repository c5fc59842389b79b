package io.lograft.cli.apply;

import io.lograft.cli.acl.AclText;
import io.lograft.cli.quota.Limit;
import io.lograft.client.TopicDescription;
import io.lograft.proto.v1.QuotaEntity;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Writes what a cluster has as a cluster file. Pure. */
final class ClusterFileWriter {
    private ClusterFileWriter() {}

    static String text(ClusterContents cluster, Set<Section> sections) {
        Map<String, Object> file = new LinkedHashMap<>();
        for (Section section : sections) {
            file.put(
                    section.name(),
                    switch (section) {
                        case settings -> config(cluster.settings());
                        case topics ->
                            cluster.topics().values().stream()
                                    .filter(topic -> !cluster.isOwnTopic(topic.name()))
                                    .map(ClusterFileWriter::topic)
                                    .toList();
                        case users ->
                            cluster.users().stream()
                                    .map(name ->
                                            new TreeMap<String, Object>(Map.of("name", name, "randomPassword", true)))
                                    .toList();
                        case registry ->
                            SchemaEntries.settings(cluster.registry().own(""));
                        case schemas -> SchemaEntries.write(cluster.registry());
                        case acls -> AclEntries.write(cluster.acls());
                        case quotas ->
                            cluster.quotas().entrySet().stream()
                                    .map(quota -> quota(quota.getKey(), quota.getValue()))
                                    .toList();
                    });
        }
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        options.setSplitLines(false);
        options.setDereferenceAliases(true);
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        // A shell's redirection may change the encoding, which leaves ASCII intact.
        options.setAllowUnicode(false);
        return new Yaml(options).dump(file);
    }

    private static Map<String, Object> topic(TopicDescription topic) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("name", topic.name());
        entry.put("partitions", topic.partitions().size());
        Set<Integer> factors = TopicPlan.replicationFactors(topic);
        if (factors.size() == 1) {
            entry.put("replicationFactor", factors.iterator().next());
        }
        Map<String, Object> config = config(topic.configs());
        if (!config.isEmpty()) {
            entry.put("config", config);
        }
        return entry;
    }

    static Map<String, Object> config(Map<String, String> settings) {
        Map<String, Object> config = new TreeMap<>();
        settings.forEach((key, value) -> {
            if (!ConfigPlan.isThrottle(key)) {
                config.put(key, unquoted(value));
            }
        });
        return config;
    }

    /** A value of the type that YAML writes as this very text, without quotes. */
    private static Object unquoted(String text) {
        if (text.matches("0|-?[1-9]\\d*")) {
            return new BigInteger(text);
        }
        if (text.matches("(0|[1-9]\\d*)\\.\\d{1,6}")) {
            return new BigDecimal(text);
        }
        return text.matches("true|false") ? Boolean.valueOf(text) : text;
    }

    /** Reading strips one {@code User:}. */
    static String userName(String name) {
        return name.matches("(?is)user:.*") ? AclText.USER_PREFIX + name : name;
    }

    private static Map<String, Object> quota(QuotaEntity entity, Map<String, Double> limits) {
        Map<String, Object> entry = new LinkedHashMap<>();
        if (entity.hasUser()) {
            entry.putAll(
                    entity.getUser().isEmpty()
                            ? Map.of("defaultUser", true)
                            : Map.of("user", userName(entity.getUser())));
        }
        if (entity.hasClientId()) {
            entry.putAll(
                    entity.getClientId().isEmpty()
                            ? Map.of("defaultClientId", true)
                            : Map.of("clientId", entity.getClientId()));
        }
        for (Limit limit : Limit.values()) {
            Double rate = limits.get(limit.key());
            if (rate != null) {
                entry.put(limit.field(), unquoted(Limit.number(rate)));
                if (QuotaPlan.hasStar(entity) || QuotaPlan.isPartOfAByte(limit, rate)) {
                    entry.put("literal", true);
                }
            }
        }
        return entry;
    }
}
