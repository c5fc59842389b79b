package io.lograft.metadata.image;

import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The cluster's ACLs, with the decisions of Kafka's {@code StandardAuthorizer}. A decision takes logarithmic time. Immutable. */
@NullMarked
public final class AclTable {
    public static final AclTable EMPTY = new AclTable(TreePMap.empty(), 0);

    public static final String WILDCARD = "*";
    public static final String CLUSTER_NAME = "kafka-cluster";
    public static final String USER_PREFIX = "User:";

    /** The principal of a caller without a login, as Kafka spells it. */
    public static final String ANONYMOUS = USER_PREFIX + "ANONYMOUS";

    private static final String EVERYONE = USER_PREFIX + WILDCARD;

    /** Denials come first. */
    private static final PSortedSet<Acl> NO_ACLS = TreePSet.empty(Comparator.comparing(Acl::getPermission)
            .thenComparing(Acl::getOperation)
            .thenComparing(Acl::getHost));

    private record Scope(AclResourceType type, boolean prefixed, String name) implements Comparable<Scope> {
        static Scope of(Acl acl) {
            return new Scope(
                    acl.getResourceType(),
                    acl.getPatternType() == AclPatternType.ACL_PATTERN_TYPE_PREFIXED,
                    acl.getResourceName());
        }

        @Override
        public int compareTo(Scope other) {
            int order = type != other.type ? type.compareTo(other.type) : Boolean.compare(prefixed, other.prefixed);
            return order != 0 ? order : name.compareTo(other.name);
        }
    }

    private final PSortedMap<String, PSortedMap<Scope, PSortedSet<Acl>>> byPrincipal;
    private final int size;

    private AclTable(PSortedMap<String, PSortedMap<Scope, PSortedSet<Acl>>> byPrincipal, int size) {
        this.byPrincipal = byPrincipal;
        this.size = size;
    }

    /** With an ACL that has all its fields. */
    public AclTable plus(Acl acl) {
        return contains(acl) ? this : with(acl, beside(acl).plus(acl), size + 1);
    }

    public AclTable minus(Acl acl) {
        return contains(acl) ? with(acl, beside(acl).minus(acl), size - 1) : this;
    }

    public boolean contains(Acl acl) {
        return beside(acl).contains(acl);
    }

    private PSortedMap<Scope, PSortedSet<Acl>> scopes(String principal) {
        return byPrincipal.getOrDefault(principal, TreePMap.empty());
    }

    private PSortedSet<Acl> beside(Acl acl) {
        return scopes(acl.getPrincipal()).getOrDefault(Scope.of(acl), NO_ACLS);
    }

    private AclTable with(Acl acl, PSortedSet<Acl> acls, int newSize) {
        PSortedMap<Scope, PSortedSet<Acl>> scopes = scopes(acl.getPrincipal());
        scopes = acls.isEmpty() ? scopes.minus(Scope.of(acl)) : scopes.plus(Scope.of(acl), acls);
        return new AclTable(
                scopes.isEmpty() ? byPrincipal.minus(acl.getPrincipal()) : byPrincipal.plus(acl.getPrincipal(), scopes),
                newSize);
    }

    /** Whether no change lies between the two. Takes constant time, unlike {@link #equals}. */
    @SuppressWarnings("ReferenceEquality") // An unchanged table is the same object in the next image.
    public boolean isSameVersion(AclTable other) {
        return this == other;
    }

    public int size() {
        return size;
    }

    /** By principal, then by resource. */
    public Stream<Acl> stream() {
        return byPrincipal.values().stream()
                .flatMap(scopes -> scopes.values().stream())
                .flatMap(Collection::stream);
    }

    /** The ACL that decides: one that denies, else one that allows. Null if none applies, which denies too. */
    public @Nullable Acl decide(
            String principal, String host, AclResourceType type, String name, AclOperation operation) {
        return decide(principal, host, new Scope(type, false, name), operation);
    }

    /** For a prefix, only the ACLs that cover all its names count. */
    private @Nullable Acl decide(String principal, String host, Scope resource, AclOperation operation) {
        List<PSortedSet<Acl>> applicable = new ArrayList<>(4);
        collect(scopes(principal), resource, applicable);
        collect(scopes(EVERYONE), resource, applicable);
        Acl allowing = null;
        for (PSortedSet<Acl> acls : applicable) {
            for (Acl acl : acls) {
                if (applies(acl, host, operation)) {
                    if (!allows(acl)) {
                        return acl;
                    }
                    allowing = allowing == null ? acl : allowing;
                    break;
                }
            }
        }
        return allowing;
    }

    private static void collect(PSortedMap<Scope, PSortedSet<Acl>> scopes, Scope resource, List<PSortedSet<Acl>> into) {
        if (scopes.isEmpty()) {
            return;
        }
        if (!resource.prefixed()) {
            into.add(scopes.getOrDefault(resource, NO_ACLS));
        }
        into.add(scopes.getOrDefault(new Scope(resource.type(), false, WILDCARD), NO_ACLS));
        // Each step finds the next shorter prefix, or skips all stored ones that cannot be one.
        String name = resource.name();
        int length = name.length();
        while (length > 0) {
            var floor = scopes.floorEntry(new Scope(resource.type(), true, name.substring(0, length)));
            if (floor == null
                    || floor.getKey().type() != resource.type()
                    || !floor.getKey().prefixed()) {
                return;
            }
            length = commonLength(name, floor.getKey().name());
            if (length == floor.getKey().name().length()) {
                into.add(floor.getValue());
                length--;
            }
        }
    }

    private static int commonLength(String left, String right) {
        int length = 0;
        while (length < left.length() && length < right.length() && left.charAt(length) == right.charAt(length)) {
            length++;
        }
        return length;
    }

    private static boolean applies(Acl acl, String host, AclOperation operation) {
        AclOperation own = acl.getOperation();
        return (own == operation || own == AclOperation.ACL_OPERATION_ALL || (allows(acl) && implied(own) == operation))
                && (acl.getHost().equals(WILDCARD) || acl.getHost().equals(host));
    }

    private static AclOperation implied(AclOperation allowed) {
        return switch (allowed) {
            case ACL_OPERATION_READ, ACL_OPERATION_WRITE, ACL_OPERATION_DELETE, ACL_OPERATION_ALTER ->
                AclOperation.ACL_OPERATION_DESCRIBE;
            case ACL_OPERATION_ALTER_CONFIGS -> AclOperation.ACL_OPERATION_DESCRIBE_CONFIGS;
            default -> allowed;
        };
    }

    /** Whether a result of {@link #decide} allows the operation. */
    public static boolean allows(@Nullable Acl deciding) {
        return deciding != null && deciding.getPermission() == AclPermission.ACL_PERMISSION_ALLOW;
    }

    /** Whether the operation is allowed on at least one possible resource of the type. */
    public boolean allowsAny(String principal, String host, AclResourceType type, AclOperation operation) {
        return Stream.of(principal, EVERYONE)
                .flatMap(name -> scopes(name).tailMap(new Scope(type, false, "")).keySet().stream())
                .anyMatch(scope -> scope.type() == type
                        && allows(decide(
                                principal,
                                host,
                                scope.name().equals(WILDCARD) && !scope.prefixed() ? new Scope(type, true, "") : scope,
                                operation)));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AclTable that && byPrincipal.equals(that.byPrincipal);
    }

    @Override
    public int hashCode() {
        return size;
    }
}
