package io.lograft.cli.acl;

import io.lograft.base.text.Values;
import io.lograft.cli.user.Users;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The ACLs that {@code acl grant} adds and {@code acl revoke} removes. */
final class RuleOptions {
    @Option(
            names = "--user",
            required = true,
            paramLabel = "NAME",
            converter = Users.NameConverter.class,
            description = "The user, or '*' for everyone. May be repeated, as may the resources.")
    private List<String> users = new ArrayList<>();

    @Mixin
    private ResourceOptions resources;

    @Option(
            names = "--operation",
            required = true,
            split = ",",
            paramLabel = "OPERATION",
            converter = Operations.class,
            completionCandidates = Operations.class,
            description = "Operations: ${COMPLETION-CANDIDATES}. Each applies to those of the resources that have it.")
    private List<AclOperation> operations = new ArrayList<>();

    @Option(
            names = "--prefix",
            description = "The resource names are prefixes. Without it, '*' means all resources of a type.")
    private boolean prefix;

    @Option(names = "--deny", description = "The ACLs deny the operations, which overrides any ACL that allows them.")
    private boolean deny;

    @Option(names = "--host", paramLabel = "IP", description = "The client's IP address. Default: '*', any.")
    private String host = AclText.ANY_HOST;

    /** Every field is set, so as filters these match only themselves. */
    List<Acl> acls() {
        List<Acl> named = resources.atLeastOne();
        if (host.isBlank()) {
            throw resources.usage("--host is empty; give an IP address, or leave it out");
        }
        for (AclOperation operation : operations) {
            if (named.stream().noneMatch(resource -> ResourceOptions.has(resource, operation))) {
                throw resources.lacking(named.get(0), operation);
            }
        }
        List<Acl> acls = new ArrayList<>();
        for (Acl resource : named) {
            List<AclOperation> own = operations.stream()
                    .filter(operation -> ResourceOptions.has(resource, operation))
                    .toList();
            if (own.isEmpty()) {
                throw resources.lacking(resource, operations.get(0));
            }
            for (String user : users) {
                own.forEach(operation -> acls.add(acl(user, resource, operation)));
            }
        }
        return acls.stream().distinct().toList();
    }

    private Acl acl(String user, Acl resource, AclOperation operation) {
        boolean isPrefix = prefix && resource.getResourceType() != AclResourceType.ACL_RESOURCE_TYPE_CLUSTER;
        return resource.toBuilder()
                .setPrincipal(AclText.USER_PREFIX + user)
                .setHost(host)
                .setOperation(operation)
                .setPatternType(
                        isPrefix ? AclPatternType.ACL_PATTERN_TYPE_PREFIXED : AclPatternType.ACL_PATTERN_TYPE_LITERAL)
                .setPermission(deny ? AclPermission.ACL_PERMISSION_DENY : AclPermission.ACL_PERMISSION_ALLOW)
                .build();
    }

    /** Refuses a name such as {@code orders-*}, whose star is not a wildcard. */
    void refuseGlobs() {
        for (Acl resource : resources.all()) {
            String name = resource.getResourceName();
            if (name.endsWith("*") && (prefix || name.length() > 1)) {
                throw resources.usage(Values.shown(name) + " would match only names that contain the star;"
                        + " use '*' without --prefix for all names, or --prefix with the start of the names");
            }
        }
    }
}
