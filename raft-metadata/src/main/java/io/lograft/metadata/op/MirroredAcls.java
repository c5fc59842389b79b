package io.lograft.metadata.op;

import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.metadata.v1.LinkRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.SecurityRecord;
import io.lograft.proto.metadata.v1.StoredLink;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.CreateAclsRequest;
import io.lograft.proto.v1.CreateAclsResponse;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Follows a source's ACLs for a link's topics, and for groups and transactional IDs. Those of promoted topics are left alone. Pure. */
@NullMarked
public final class MirroredAcls {
    private MirroredAcls() {}

    static List<MetadataRecord> follow(ClusterImage image, StoredLink link, List<Acl> source) {
        List<String> mirrored = image.links().topics().entrySet().stream()
                .filter(topic ->
                        topic.getValue().getLink().equals(link.getLink().getName()))
                .map(topic -> image.topic(topic.getKey()).name())
                .toList();
        Set<Acl> owned = new LinkedHashSet<>(link.getAclsList());
        Set<Acl> present = new HashSet<>();
        SecurityRecord.Builder change = SecurityRecord.newBuilder();
        for (Acl given : source) {
            Acl acl = CreateAcls.complete(given);
            // One that the link owns and the cluster lacks was deleted here.
            if (!present.add(acl)
                    || owned.contains(acl)
                    || image.security().acls().contains(acl)
                    || !concerns(acl, mirrored)) {
                continue;
            }
            Optional<String> problem = problem(acl);
            if (problem.isEmpty()) {
                change.addAddedAcls(acl);
                owned.add(acl);
            } else if (acl.getPermission() == AclPermission.ACL_PERMISSION_DENY) {
                throw LinkChanges.refused(
                        "no ACL is copied, because one that denies access cannot be: " + problem.get());
            }
        }
        for (Acl acl : link.getAclsList()) {
            if (!present.contains(acl) && owned.remove(acl) && !concerns(acl, link.getPromotedList())) {
                change.addRemovedAcls(acl);
            }
        }
        if (change.getAddedAclsCount() == 0 && owned.size() == link.getAclsCount()) {
            return List.of();
        }
        CreateAclsRequest all = CreateAclsRequest.newBuilder()
                .addAllAcls(owned)
                .setValidateOnly(true)
                .build();
        LinkChanges.recordsOf(CreateAcls.decide(image, all, 0), CreateAclsResponse::getError);
        return List.of(
                MetadataRecord.newBuilder().setSecurity(change).build(),
                LinkChanges.record(LinkRecord.newBuilder()
                        .addLinks(link.toBuilder().clearAcls().addAllAcls(owned))));
    }

    /** The grants that follow the source once the link adopts this topic: those that concern no other topics than the link's. */
    static List<Acl> adopted(ClusterImage image, StoredLink link, String topic) {
        if (!link.getLink().getAcls()) {
            return List.of();
        }
        Set<Acl> owned = new HashSet<>(link.getAclsList());
        List<String> others = image.topics().stream()
                .filter(other ->
                        !image.links().ownerOf(other.id()).equals(link.getLink().getName()))
                .map(TopicImage::name)
                .toList();
        return grants(image, List.of(topic)).stream()
                .filter(acl -> acl.getResourceType() == AclResourceType.ACL_RESOURCE_TYPE_TOPIC
                        && !acl.getResourceName().equals(AclTable.WILDCARD)
                        && !owned.contains(acl)
                        && !concerns(acl, others))
                .toList();
    }

    /** This cluster's ACLs that allow something to clients of these topics. */
    public static List<Acl> grants(ClusterImage image, Collection<String> topics) {
        return image.security().acls().stream()
                .filter(acl -> acl.getPermission() == AclPermission.ACL_PERMISSION_ALLOW && concerns(acl, topics))
                .toList();
    }

    /** The link's ACLs that the source lacks. */
    public static List<Acl> revoked(StoredLink link, List<Acl> source) {
        Set<Acl> present = source.stream().map(CreateAcls::complete).collect(Collectors.toSet());
        return link.getAclsList().stream().filter(acl -> !present.contains(acl)).toList();
    }

    /** Whether clients of these topics may need the ACL. */
    public static boolean concerns(Acl acl, Collection<String> topics) {
        String name = acl.getResourceName();
        return switch (acl.getResourceType()) {
            case ACL_RESOURCE_TYPE_TOPIC ->
                topics.stream()
                        .anyMatch(topic -> acl.getPatternType() == AclPatternType.ACL_PATTERN_TYPE_PREFIXED
                                ? topic.startsWith(name)
                                : name.equals(AclTable.WILDCARD) || name.equals(topic));
            case ACL_RESOURCE_TYPE_GROUP, ACL_RESOURCE_TYPE_TRANSACTIONAL_ID -> !topics.isEmpty();
            default -> false;
        };
    }

    /** Why this cluster would refuse the ACL, if it would. */
    public static Optional<String> problem(Acl acl) {
        return Optional.ofNullable(CreateAcls.problem(CreateAcls.complete(acl)));
    }
}
