package io.lograft.cli.apply;

import io.lograft.base.text.Values;
import io.lograft.cli.acl.AclText;
import io.lograft.proto.v1.AccessReason;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.CreateAclsRequest;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The part of a {@link Plan} about ACLs. Rules that deny are added first and deleted last, so that no step in between allows more. */
record AclPlan(Plan plan, ClusterFile wanted, ClusterContents cluster, Caller caller, boolean prune) {
    /** The most filters that one DeleteAcls call takes. */
    private static final int CALL_ACLS_MAX = 100;

    /** Refuses files whose ACLs would lock the caller out, or make the next run prune topics that this one cannot show. */
    void checkCaller() {
        Set<Acl> after = new LinkedHashSet<>(wanted.acls().keySet());
        if (!prune) {
            after.addAll(cluster.acls());
        }
        List<Acl> altering = after.stream()
                .filter(acl -> caller.dependsOn(acl) && altersCluster(acl))
                .toList();
        boolean locksOut =
                altering.stream().anyMatch(acl -> !allows(acl) && acl.getHost().equals(AclText.ANY_HOST))
                        || (caller.reason() == AccessReason.ACCESS_REASON_ACL
                                && altering.stream().noneMatch(AclPlan::allows));
        if (wanted.sections().contains(Section.acls) && locksOut) {
            plan.refuse(
                    "acls",
                    caller.principal()
                            + ", who runs this command, would lose alter on the cluster; keep that right in the file");
        }
        boolean seesMore = Stream.concat(
                        after.stream()
                                .filter(acl -> allows(acl) && !cluster.acls().contains(acl)),
                        cluster.acls().stream().filter(acl -> !allows(acl) && !after.contains(acl)))
                .anyMatch(acl ->
                        caller.dependsOn(acl) && acl.getResourceType() == AclResourceType.ACL_RESOURCE_TYPE_TOPIC);
        if (prune && wanted.sections().contains(Section.topics) && seesMore) {
            plan.refuse(
                    Plan.PRUNE,
                    "the ACLs may show " + caller.principal()
                            + " topics that are hidden now, which a second run would delete; apply the ACLs alone first");
        }
    }

    private static boolean altersCluster(Acl acl) {
        return acl.getResourceType() == AclResourceType.ACL_RESOURCE_TYPE_CLUSTER
                && (acl.getOperation() == AclOperation.ACL_OPERATION_ALTER
                        || acl.getOperation() == AclOperation.ACL_OPERATION_ALL);
    }

    void create() {
        List<Acl> missing = wanted.acls().keySet().stream()
                .filter(acl -> !cluster.acls().contains(acl))
                .toList();
        missing.stream()
                .collect(Collectors.groupingBy(
                        acl -> Objects.requireNonNull(wanted.acls().get(acl)), LinkedHashMap::new, Collectors.toList()))
                .forEach(this::check);
        for (List<Acl> part : parts(
                missing.stream().sorted(Comparator.comparing(AclPlan::allows)).toList())) {
            plan.step(
                    changes(Change.Action.create, part),
                    admin -> admin.security().createAcls(part));
        }
    }

    private void check(ClusterFile.AclEntry entry, List<Acl> acls) {
        Optional<String> mistake = acls.stream()
                .filter(acl -> !entry.literal())
                .flatMap(acl -> misleading(acl).stream())
                .findFirst();
        if (mistake.isPresent()) {
            plan.refuse(entry.where(), mistake.get() + ", or add literal: true if it is meant");
            return;
        }
        for (List<Acl> part : parts(acls)) {
            CreateAclsRequest request = CreateAclsRequest.newBuilder()
                    .addAllAcls(part)
                    .setValidateOnly(true)
                    .build();
            plan.check(entry.where(), admin -> admin.security().createAcls(request));
        }
    }

    static Optional<String> misleading(Acl acl) {
        return misleading(acl.getPrincipal().substring(AclText.USER_PREFIX.length()), false)
                .or(() -> misleading(
                        acl.getResourceName(), acl.getPatternType() == AclPatternType.ACL_PATTERN_TYPE_PREFIXED));
    }

    /** A name that looks like a pattern or a list would match nothing. A certificate's subject may have both. */
    private static Optional<String> misleading(String name, boolean isPrefix) {
        if (name.contains("=")) {
            return Optional.empty();
        }
        if (name.contains("*") && (isPrefix || name.length() > 1)) {
            return Optional.of(
                    Values.shown(name)
                            + " would match only names that contain the star; use '*' alone for all names, or the start of a resource's name with prefix: true");
        }
        return name.contains(",")
                ? Optional.of(Values.shown(name) + " would be one name; write a list as [a, b]")
                : Optional.empty();
    }

    void deleteOthers() {
        delete(acl -> allows(acl) && !caller.dependsOn(acl));
    }

    /** What the caller may need for the other steps, and then the rules that deny. */
    void deleteRest() {
        delete(acl -> allows(acl) && caller.dependsOn(acl));
        delete(acl -> !allows(acl));
    }

    private void delete(Predicate<Acl> which) {
        List<Acl> unlisted = cluster.acls().stream()
                .filter(acl -> !wanted.acls().containsKey(acl) && which.test(acl))
                .toList();
        for (List<Acl> part : parts(unlisted)) {
            plan.deletion(
                    prune,
                    changes(Change.Action.delete, part),
                    admin -> admin.security().deleteAcls(part));
        }
    }

    private static boolean allows(Acl acl) {
        return acl.getPermission() == AclPermission.ACL_PERMISSION_ALLOW;
    }

    private static List<List<Acl>> parts(List<Acl> acls) {
        return IntStream.iterate(0, start -> start < acls.size(), start -> start + CALL_ACLS_MAX)
                .mapToObj(start -> acls.subList(start, Math.min(acls.size(), start + CALL_ACLS_MAX)))
                .toList();
    }

    private static List<Change> changes(Change.Action action, List<Acl> acls) {
        return acls.stream()
                .map(acl -> new Change(action, "acl", AclText.sentence(acl), ""))
                .toList();
    }
}
