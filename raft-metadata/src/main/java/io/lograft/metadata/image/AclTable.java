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
import java.util.Optional;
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
    public static final AclTable EMPTY = new AclTable(TreePMap.empty(), TreePMap.empty(), 0);

    public static final String WILDCARD = "*";
    public static final String CLUSTER_NAME = "kafka-cluster";
    public static final String USER_PREFIX = "User:";

    /** The longest name after {@link #USER_PREFIX}. It has room for a certificate's subject. */
    public static final int USER_LENGTH_MAX = 1_024;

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

    /** How many ACLs name each scope. */
    private final PSortedMap<Scope, Integer> counts;

    private final int size;

    private AclTable(
            PSortedMap<String, PSortedMap<Scope, PSortedSet<Acl>>> byPrincipal,
            PSortedMap<Scope, Integer> counts,
            int size) {
        this.byPrincipal = byPrincipal;
        this.counts = counts;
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
        int count = counts.getOrDefault(Scope.of(acl), 0) + newSize - size;
        return new AclTable(
                scopes.isEmpty() ? byPrincipal.minus(acl.getPrincipal()) : byPrincipal.plus(acl.getPrincipal(), scopes),
                count == 0 ? counts.minus(Scope.of(acl)) : counts.plus(Scope.of(acl), count),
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
        return decide(List.of(principal), host, type, name, operation);
    }

    /** For a caller with several names: a denial of any of them wins. */
    public @Nullable Acl decide(
            List<String> principals, String host, AclResourceType type, String name, AclOperation operation) {
        return decide(principals, host, new Scope(type, false, name), operation);
    }

    /** Whether any ACL, for whichever principal and operation, applies to the resource. With an empty name: to all of its type. */
    public boolean covers(AclResourceType type, String name) {
        List<Integer> found = new ArrayList<>(2);
        collect(counts, new Scope(type, false, name), found);
        return !found.isEmpty();
    }

    /** For a prefix, only the ACLs that cover all its names count. */
    private @Nullable Acl decide(List<String> principals, String host, Scope resource, AclOperation operation) {
        List<PSortedSet<Acl>> applicable = new ArrayList<>(4);
        principals.forEach(principal -> collect(scopes(principal), resource, applicable));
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

    private static <V> void collect(PSortedMap<Scope, V> scopes, Scope resource, List<V> into) {
        if (scopes.isEmpty()) {
            return;
        }
        if (!resource.prefixed()) {
            Optional.ofNullable(scopes.get(resource)).ifPresent(into::add);
        }
        Optional.ofNullable(scopes.get(new Scope(resource.type(), false, WILDCARD)))
                .ifPresent(into::add);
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
    public boolean allowsAny(List<String> principals, String host, AclResourceType type, AclOperation operation) {
        return Stream.concat(principals.stream(), Stream.of(EVERYONE))
                .flatMap(name -> scopes(name).tailMap(new Scope(type, false, "")).keySet().stream())
                .anyMatch(scope -> scope.type() == type
                        && allows(decide(
                                principals,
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
