package io.lograft.cli.acl;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.base.text.Values;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Json;
import io.lograft.cli.output.Table;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.Collection;
import java.util.Locale;

/** ACLs as sentences, tables and JSON. */
public final class AclText {
    public static final String USER_PREFIX = "User:";
    public static final String ANY_HOST = "*";

    private AclText() {}

    static String word(Enum<?> constant, String prefix) {
        return constant.name().replace(prefix, "").toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String type(Acl acl) {
        return word(acl.getResourceType(), "ACL_RESOURCE_TYPE_");
    }

    private static String pattern(Acl acl) {
        return word(acl.getPatternType(), "ACL_PATTERN_TYPE_");
    }

    private static String permission(Acl acl) {
        return word(acl.getPermission(), "ACL_PERMISSION_");
    }

    static String resource(Acl acl) {
        if (acl.getResourceType() == AclResourceType.ACL_RESOURCE_TYPE_CLUSTER) {
            return "the cluster";
        }
        boolean isPrefix = acl.getPatternType() == AclPatternType.ACL_PATTERN_TYPE_PREFIXED;
        return type(acl) + (isPrefix ? " prefix " : " ") + Values.shown(acl.getResourceName());
    }

    public static String sentence(Acl acl) {
        return permission(acl) + " " + Terminal.printable(acl.getPrincipal()) + " "
                + Operations.name(acl.getOperation()) + " on " + resource(acl)
                + (acl.getHost().equals(ANY_HOST) ? "" : " from " + acl.getHost());
    }

    static void print(Collection<Acl> acls, boolean enforced, OutputOption output) throws IOException {
        if (output.json()) {
            Json.print(System.out, json -> {
                json.writeStartObject();
                json.writeBooleanField("enforced", enforced);
                json.writeArrayFieldStart("acls");
                for (Acl acl : acls) {
                    write(json, acl);
                }
                json.writeEndArray();
                json.writeEndObject();
            });
        } else if (!acls.isEmpty()) {
            Table table = new Table("PRINCIPAL", "PERMISSION", "OPERATION", "RESOURCE", "NAME", "PATTERN", "HOST");
            acls.forEach(acl -> table.row(
                    acl.getPrincipal(),
                    permission(acl),
                    Operations.name(acl.getOperation()),
                    type(acl),
                    acl.getResourceName(),
                    pattern(acl),
                    acl.getHost()));
            table.print(System.out);
        }
        if (!enforced) {
            warnNotEnforced();
        }
    }

    public static void warnNotEnforced() {
        Terminal.standard()
                .say("WARN: the cluster does not enforce ACLs, so every caller may do everything; set up TLS and"
                        + " acl.enable=true on all nodes (docs/operations/security.md)");
    }

    static void write(JsonGenerator json, Acl acl) throws IOException {
        json.writeStartObject();
        json.writeStringField("principal", acl.getPrincipal());
        json.writeStringField("permission", permission(acl));
        json.writeStringField("operation", Operations.name(acl.getOperation()));
        json.writeStringField("resourceType", type(acl));
        json.writeStringField("resourceName", acl.getResourceName());
        json.writeStringField("patternType", pattern(acl));
        json.writeStringField("host", acl.getHost());
        json.writeEndObject();
    }
}
