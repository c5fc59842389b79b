package io.lograft.cli.apply;

import io.lograft.base.ErrorCode;
import io.lograft.cli.common.Connection;
import io.lograft.client.SchemaAdmin;
import io.lograft.proto.v1.DescribeSchemaSettingsRequest;
import io.lograft.proto.v1.DescribeSchemaSettingsResponse;
import io.lograft.proto.v1.ListSchemaVersionsRequest;
import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.serde.KnownVersions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * What the schema registry has, as far as the caller may see it.
 *
 * @param versions with the soft-deleted ones
 * @param levels of the subjects that have their own
 * @param inherited the registry's level
 */
record RegistryContents(
        List<SchemaVersion> versions, Map<String, SchemaCompatibility> levels, SchemaCompatibility inherited) {
    static final RegistryContents EMPTY =
            new RegistryContents(List.of(), Map.of(), SchemaCompatibility.SCHEMA_COMPATIBILITY_BACKWARD);

    /** {@code listed} are further subjects whose levels are wanted. */
    static RegistryContents read(SchemaAdmin schemas, Stream<String> listed) {
        List<SchemaVersion> versions;
        try {
            versions = schemas.list(ListSchemaVersionsRequest.newBuilder()
                            .setIncludeDeleted(true)
                            .setWithSchemas(true)
                            .build())
                    .join();
        } catch (CompletionException failure) {
            if (Connection.isRefusal(failure, ErrorCode.UNSUPPORTED_VERSION)) {
                return EMPTY;
            }
            throw failure;
        }
        Map<String, SchemaCompatibility> levels = new HashMap<>();
        Stream.concat(versions.stream().map(SchemaVersion::getSubject), listed)
                .distinct()
                .forEach(subject -> {
                    SchemaSettings own = settings(schemas, subject).getOwn();
                    if (own.getCompatibilityValue() != 0) {
                        levels.put(subject, own.getCompatibility());
                    }
                });
        return new RegistryContents(
                versions, levels, settings(schemas, "").getEffective().getCompatibility());
    }

    private static DescribeSchemaSettingsResponse settings(SchemaAdmin schemas, String subject) {
        return schemas.describeSettings(DescribeSchemaSettingsRequest.newBuilder()
                        .setSubject(subject)
                        .build())
                .join();
    }

    KnownVersions known() {
        KnownVersions known = new KnownVersions();
        versions.forEach(known::add);
        return known;
    }
}
