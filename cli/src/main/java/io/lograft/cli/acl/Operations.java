package io.lograft.cli.acl;

import io.lograft.base.text.Values;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The names of operations on the command line, and the resources that have them. */
public final class Operations implements ITypeConverter<AclOperation>, Iterable<String> {
    private static final List<String> NAMES = List.of(
            "read",
            "write",
            "create",
            "delete",
            "alter",
            "describe",
            "describe-configs",
            "alter-configs",
            "idempotent-write",
            "all");

    /** Also accepts Kafka's spellings, such as {@code DescribeConfigs}, and the operations that only Kafka's tools use. */
    @Override
    public AclOperation convert(String text) {
        String wanted = Values.keyword(text).replaceAll("[_-]", "");
        return Stream.of(AclOperation.values())
                .filter(operation -> operation != AclOperation.UNRECOGNIZED && operation.getNumber() > 0)
                .filter(operation -> name(operation).replace("-", "").equals(wanted))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException(
                        Values.shown(text) + " is not an operation; use " + String.join(", ", NAMES)));
    }

    @Override
    public Iterator<String> iterator() {
        return NAMES.iterator();
    }

    public static String name(AclOperation operation) {
        return AclText.word(operation, "ACL_OPERATION_");
    }

    /** The operations that can have an effect on this kind of resource. */
    static List<String> of(AclResourceType type) {
        return switch (type) {
            case ACL_RESOURCE_TYPE_TOPIC ->
                NAMES.stream().filter(name -> !name.equals("idempotent-write")).toList();
            case ACL_RESOURCE_TYPE_GROUP ->
                List.of("read", "delete", "describe", "describe-configs", "alter-configs", "all");
            case ACL_RESOURCE_TYPE_TRANSACTIONAL_ID -> List.of("write", "describe", "all");
            default ->
                List.of(
                        "create",
                        "delete",
                        "alter",
                        "describe",
                        "describe-configs",
                        "alter-configs",
                        "idempotent-write",
                        "cluster-action",
                        "all");
        };
    }
}
