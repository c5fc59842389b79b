package io.lograft.metadata.image;

import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclPatternType;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Selects ACLs as Kafka's {@code AclBindingFilter} does. Pure. */
@NullMarked
public final class AclFilters {
    private AclFilters() {}

    /** An absent field of the filter matches everything. */
    public static boolean matches(Acl filter, Acl acl) {
        return (filter.getPrincipal().isEmpty() || filter.getPrincipal().equals(acl.getPrincipal()))
                && (filter.getHost().isEmpty() || filter.getHost().equals(acl.getHost()))
                && (filter.getResourceTypeValue() == 0 || filter.getResourceTypeValue() == acl.getResourceTypeValue())
                && (filter.getOperationValue() == 0 || filter.getOperationValue() == acl.getOperationValue())
                && (filter.getPermissionValue() == 0 || filter.getPermissionValue() == acl.getPermissionValue())
                && matchesName(filter, acl);
    }

    private static boolean matchesName(Acl filter, Acl acl) {
        String wanted = filter.getResourceName();
        String name = acl.getResourceName();
        if (filter.getPatternType() == AclPatternType.ACL_PATTERN_TYPE_MATCH) {
            return wanted.isEmpty()
                    || (acl.getPatternType() == AclPatternType.ACL_PATTERN_TYPE_PREFIXED
                            ? wanted.startsWith(name)
                            : name.equals(wanted) || name.equals(AclTable.WILDCARD));
        }
        return (filter.getPatternTypeValue() == 0 || filter.getPatternTypeValue() == acl.getPatternTypeValue())
                && (wanted.isEmpty() || wanted.equals(name));
    }

    /** With principal and host spelled as they are stored. */
    public static Acl normalized(Acl acl) {
        return acl.toBuilder()
                .setPrincipal(
                        acl.getPrincipal().equalsIgnoreCase(AclTable.ANONYMOUS)
                                ? AclTable.ANONYMOUS
                                : acl.getPrincipal())
                .setHost(address(acl.getHost()).orElse(acl.getHost()))
                .build();
    }

    /** An IP address as the JDK writes that of a connection. Empty for anything else; a name is never looked up. */
    public static Optional<String> address(String host) {
        if (host.matches("((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(?!$)|$)){4}")) {
            return Optional.of(host);
        }
        try {
            return host.matches("[0-9a-fA-F.]*:[0-9a-fA-F:.]*")
                    ? Optional.of(InetAddress.getAllByName("[" + host + "]")[0].getHostAddress())
                    : Optional.empty();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }
}
