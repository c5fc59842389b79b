package io.lograft.cli.apply;

import io.lograft.base.ErrorCode;
import io.lograft.cli.common.Connection;
import io.lograft.client.Admin;
import io.lograft.client.ConfigSetting;
import io.lograft.client.ConfigTarget;
import io.lograft.client.SecurityAdmin;
import io.lograft.client.TopicDescription;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.DescribeLinksRequest;
import io.lograft.proto.v1.LinkStatus;
import io.lograft.proto.v1.ListAclsResponse;
import io.lograft.proto.v1.MirrorState;
import io.lograft.proto.v1.QuotaEntity;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a cluster has, as far as the caller may see it.
 *
 * @param settings those that are set for the whole cluster
 * @param users those with a password
 * @param enforcesAcls true too if the ACLs were not read
 */
record ClusterContents(
        Map<String, String> settings,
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

    /** Reads only the sections that the files have, so that the caller needs no rights for the others. */
    static ClusterContents read(Admin admin, ClusterFile wanted) {
        return read(admin, wanted.sections(), wanted.schemas().stream().map(SchemaEntry::subject));
    }

    static ClusterContents read(Admin admin, Set<Section> sections) {
        return read(admin, sections, Stream.empty());
    }

    private static ClusterContents read(Admin admin, Set<Section> sections, Stream<String> subjects) {
        List<TopicDescription> all = sections.contains(Section.topics) || sections.contains(Section.schemas)
                ? topicsWithLinks(admin)
                : List.of();
        Map<String, String> settings = new TreeMap<>();
        Map<String, TopicDescription> topics = new TreeMap<>();
        Set<String> users = new TreeSet<>();
        Map<QuotaEntity, Map<String, Double>> quotas = new LinkedHashMap<>();
        SecurityAdmin security = admin.security();
        if (sections.contains(Section.settings)) {
            admin.describeConfig(ConfigTarget.cluster()).join().stream()
                    .filter(ConfigSetting::isSet)
                    .forEach(setting -> settings.put(setting.name(), setting.value()));
        }
        if (sections.contains(Section.topics)) {
            all.forEach(topic -> topics.put(topic.name(), topic));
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
                settings,
                topics,
                users,
                new LinkedHashSet<>(acls.getAclsList()),
                acls.getEnforced(),
                quotas,
                RegistryContents.read(admin.schemas(), sections, subjects, all));
    }

    /** A node of 0.2.0 names no topic's link, so the links are asked too, if the caller may. */
    private static List<TopicDescription> topicsWithLinks(Admin admin) {
        List<TopicDescription> topics = admin.describeTopics().join();
        Map<String, String> links = new HashMap<>();
        try {
            for (LinkStatus link : admin.links()
                    .describe(DescribeLinksRequest.getDefaultInstance())
                    .join()
                    .getLinksList()) {
                link.getTopicsList().stream()
                        .filter(topic -> topic.getState() != MirrorState.MIRROR_STATE_PROMOTED)
                        .forEach(topic ->
                                links.put(topic.getName(), link.getLink().getName()));
            }
        } catch (CompletionException failure) {
            if (Stream.of(ErrorCode.NOT_ALLOWED, ErrorCode.UNSUPPORTED_VERSION)
                    .noneMatch(code -> Connection.isRefusal(failure, code))) {
                throw failure;
            }
        }
        return topics.stream()
                .map(topic -> new TopicDescription(
                        topic.name(),
                        topic.id(),
                        topic.partitions(),
                        topic.configs(),
                        topic.inheritedConfigs(),
                        links.getOrDefault(topic.name(), topic.link())))
                .toList();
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
