package io.lograft.cli.apply;

import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.QuotaEntity;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What cluster files ask for. Each entry knows its file and line.
 *
 * @param sections those that the files have, even if empty; only they are pruned
 * @param acls each with its file and line
 * @param keepTopics topics that are not pruned
 */
record ClusterFile(
        Set<Section> sections,
        Map<String, TopicEntry> topics,
        Map<String, UserEntry> users,
        Map<Acl, String> acls,
        Map<QuotaEntity, QuotaEntry> quotas,
        List<SchemaEntry> schemas,
        List<Predicate<String>> keepTopics) {

    /** The numbers are {@link NewTopic#DEFAULT} where the file leaves them out. */
    record TopicEntry(String where, int partitions, int replicationFactor, Map<String, Setting> config) {}

    record Setting(String where, String value) {}

    record UserEntry(String where, @Nullable String password) {
        @Override
        public String toString() {
            return where;
        }
    }

    /** The limits have their names in the API. */
    record QuotaEntry(String where, Map<String, Double> limits) {}

    static ClusterFile empty() {
        return new ClusterFile(
                EnumSet.noneOf(Section.class),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }
}
