package io.lograft.cli.acl;

import io.lograft.base.text.Values;
import io.lograft.cli.completion.GroupNames;
import io.lograft.cli.completion.TopicNames;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The resources that an ACL command is about. */
final class ResourceOptions {
    private static final String CLUSTER_NAME = "kafka-cluster";

    @Option(
            names = "--topic",
            paramLabel = "NAME",
            split = ",",
            completionCandidates = TopicNames.class,
            description = "A topic.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = "--group",
            paramLabel = "NAME",
            completionCandidates = GroupNames.class,
            description = "A consumer group.")
    private List<String> groups = new ArrayList<>();

    @Option(names = "--transactional-id", paramLabel = "ID", description = "A transactional ID.")
    private List<String> transactionalIds = new ArrayList<>();

    @Option(names = "--cluster", description = "The cluster.")
    private boolean cluster;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** One ACL for each resource, with only its type and name set. */
    List<Acl> all() {
        List<Acl> all = new ArrayList<>();
        add(
                all,
                AclResourceType.ACL_RESOURCE_TYPE_TOPIC,
                topics.stream().map(Values::strip).toList());
        add(all, AclResourceType.ACL_RESOURCE_TYPE_GROUP, groups);
        add(all, AclResourceType.ACL_RESOURCE_TYPE_TRANSACTIONAL_ID, transactionalIds);
        add(all, AclResourceType.ACL_RESOURCE_TYPE_CLUSTER, cluster ? List.of(CLUSTER_NAME) : List.of());
        return all;
    }

    List<Acl> atLeastOne() {
        List<Acl> all = all();
        if (all.isEmpty()) {
            throw usage("no resource is given; add --topic, --group, --transactional-id or --cluster");
        }
        return all;
    }

    private void add(List<Acl> all, AclResourceType type, List<String> names) {
        for (String name : names) {
            Acl resource =
                    Acl.newBuilder().setResourceType(type).setResourceName(name).build();
            // In a filter, an empty name would match every resource.
            if (name.isEmpty()) {
                throw usage("--" + AclText.type(resource) + " is empty; give a name, or '*' for all");
            }
            all.add(resource);
        }
    }

    static boolean has(Acl resource, AclOperation operation) {
        return Operations.of(resource.getResourceType()).contains(Operations.name(operation));
    }

    ParameterException lacking(Acl resource, AclOperation operation) {
        return usage(AclText.resource(resource) + " has no operation " + Operations.name(operation) + "; use "
                + String.join(", ", Operations.of(resource.getResourceType())));
    }

    ParameterException usage(String message) {
        return new ParameterException(command.commandLine(), message);
    }
}
