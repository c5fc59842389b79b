package io.lograft.cli.apply;

import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.QuotaEntity;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What cluster files ask for. Each entry knows its file and line.
 *
 * @param sections those that the files have, even if empty; only they are pruned
 * @param settings the cluster's
 * @param schemas with the registry's settings, whose subject is empty
 * @param keepTopics topics that are not pruned
 */
record ClusterFile(
        Set<Section> sections,
        Map<String, Setting> settings,
        Map<String, TopicEntry> topics,
        Map<String, UserEntry> users,
        Map<Acl, AclEntry> acls,
        Map<QuotaEntity, QuotaEntry> quotas,
        List<SchemaEntry> schemas,
        List<Predicate<String>> keepTopics) {

    /** The numbers are {@link NewTopic#DEFAULT} where the file leaves them out. */
    record TopicEntry(String where, int partitions, int replicationFactor, Map<String, Setting> config) {}

    record Setting(String where, String value) {}

    /** With {@code randomPassword}, a new user needs no password. */
    record UserEntry(String where, @Nullable String password, boolean randomPassword) {
        @Override
        public String toString() {
            return where;
        }
    }

    /** With {@code literal}, what looks like a mistake is meant. */
    record AclEntry(String where, boolean literal) {}

    /** The limits have their names in the API. With {@code literal}, what looks like a mistake is meant. */
    record QuotaEntry(String where, Map<String, Double> limits, boolean literal) {}

    static ClusterFile empty() {
        return new ClusterFile(
                EnumSet.noneOf(Section.class),
                new TreeMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }
}
