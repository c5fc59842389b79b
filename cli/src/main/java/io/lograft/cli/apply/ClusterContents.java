package io.lograft.cli.apply;

import io.lograft.client.Admin;
import io.lograft.client.SecurityAdmin;
import io.lograft.client.TopicDescription;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.ListAclsResponse;
import io.lograft.proto.v1.QuotaEntity;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * What a cluster has, as far as the caller may see it.
 *
 * @param users those with a password
 * @param enforcesAcls true too if the ACLs were not read
 */
record ClusterContents(
        Map<String, TopicDescription> topics,
        Set<String> users,
        Set<Acl> acls,
        boolean enforcesAcls,
        Map<QuotaEntity, Map<String, Double>> quotas,
        RegistryContents registry) {

    private static final Pattern OWN =
            Pattern.compile("__consumer_offsets|__transaction_state|_lograft-.*|mm2-offset-syncs\\..*");
    private static final List<List<String>> CONNECT_SUFFIXES =
            List.of(List.of("-config", "-offset", "-status"), List.of("-configs", "-offsets", "-status"));

    /** Reads only these sections, so that the caller needs no rights for the others. */
    static ClusterContents read(Admin admin, Set<Section> sections, List<SchemaEntry> listed) {
        Map<String, TopicDescription> topics = new TreeMap<>();
        Set<String> users = new TreeSet<>();
        Map<QuotaEntity, Map<String, Double>> quotas = new LinkedHashMap<>();
        SecurityAdmin security = admin.security();
        if (sections.contains(Section.topics)) {
            admin.describeTopics().join().forEach(topic -> topics.put(topic.name(), topic));
        }
        if (sections.contains(Section.users)) {
            security.listUsers().join().forEach(user -> users.add(user.getName()));
        }
        if (sections.contains(Section.quotas)) {
            security.listQuotas().join().forEach(quota -> quotas.put(quota.getEntity(), quota.getLimitsMap()));
        }
        ListAclsResponse acls = sections.contains(Section.acls)
                ? security.listAcls(Acl.getDefaultInstance()).join()
                : ListAclsResponse.newBuilder().setEnforced(true).build();
        return new ClusterContents(
                topics,
                users,
                new LinkedHashSet<>(acls.getAclsList()),
                acls.getEnforced(),
                quotas,
                sections.contains(Section.schemas)
                        ? RegistryContents.read(admin.schemas(), listed.stream().map(SchemaEntry::subject))
                        : RegistryContents.EMPTY);
    }

    /** Whether the cluster, the SQL server, a migration or Connect keeps its state in the topic. Connect's three are known by their names' ends. */
    boolean isOwnTopic(String name) {
        int dash = name.lastIndexOf('-');
        return OWN.matcher(name).matches()
                || (dash > 0
                        && CONNECT_SUFFIXES.stream()
                                .filter(suffixes -> suffixes.contains(name.substring(dash)))
                                .anyMatch(suffixes -> suffixes.stream()
                                        .allMatch(suffix -> topics.containsKey(name.substring(0, dash) + suffix))));
    }
}
