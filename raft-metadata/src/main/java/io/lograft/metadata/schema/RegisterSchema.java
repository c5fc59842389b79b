package io.lograft.metadata.schema;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.metadata.op.LinkedSchemaIds;
import io.lograft.proto.internal.v1.SchemaRegistration;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.SchemaRecord;
import io.lograft.proto.metadata.v1.StoredSchema;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaResponse;
import io.lograft.proto.v1.SchemaMode;
import io.lograft.proto.v1.SchemaReference;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.UUID;

/** Adds a version, and assigns its ID. An ID never gets a second meaning. */
public final class RegisterSchema {
    /** So that one record can delete a subject. */
    private static final int VERSIONS_MAX = 10_000;

    private RegisterSchema() {}

    /** Whether a request keeps its ID, and needs no compatibility check. */
    public static boolean isImport(SchemaImage image, RegisterSchemaRequest request) {
        return request.getImported()
                || Subjects.effective(image, request.getSubject()).getMode() == SchemaMode.SCHEMA_MODE_IMPORT;
    }

    /** The registration, with the level and the versions against which it is to be checked in this image. */
    public static SchemaRegistration withBasis(SchemaImage image, SchemaRegistration registration) {
        String subject = registration.getRequest().getSubject();
        SchemaRegistration.Builder based =
                registration.toBuilder().clearCompatibility().clearComparedIds();
        if (!isImport(image, registration.getRequest())) {
            based.setCompatibility(Subjects.effective(image, subject).getCompatibility());
            Subjects.toCompare(image, subject).forEach(version -> based.addComparedIds(version.getId()));
        }
        return based.build();
    }

    /** The reply is empty if what the broker checked has changed since. */
    public static Decision<MetadataRecord, Optional<RegisterSchemaResponse>> decide(
            ClusterImage cluster, SchemaRegistration registration) {
        SchemaImage image = cluster.schemas();
        RegisterSchemaRequest request = registration.getRequest();
        String subject = request.getSubject();
        Subjects.checkName(subject);
        Optional<StoredVersion> existing = existing(image, registration);
        if (existing.isPresent()) {
            StoredVersion linked = linked(cluster, existing.get().toBuilder(), request);
            return linked.equals(existing.get())
                    ? Decision.noChange(reply(image, linked, false))
                    : SchemaChanges.write(
                            cluster,
                            SchemaRecord.newBuilder().addVersions(linked).build(),
                            request.getValidateOnly(),
                            reply(image, linked, true));
        }
        Subjects.requireWritable(image, subject);
        boolean imported = isImport(image, request);
        if (!withBasis(image, registration).equals(registration) || !hasSameReferences(image, registration, imported)) {
            return Decision.noChange(Optional.empty());
        }
        StoredSchema schema = imported ? imported(image, registration) : assigned(image, registration);
        StoredVersion.Builder fresh = StoredVersion.newBuilder()
                .setSubject(subject)
                .setVersion(number(image, request, imported))
                .setId(schema.getId())
                .setDeleted(imported && request.getDeleted());
        StoredVersion version = linked(cluster, fresh, request);
        SchemaRecord.Builder record = SchemaRecord.newBuilder().addVersions(version);
        if (!schema.hasSchema()) {
            record.addSchemas(schema.toBuilder().setSchema(request.getSchema()));
        }
        if (imported) {
            LinkedSchemaIds.afterImport(cluster, schema.getId()).ifPresent(record::addSchemas);
        }
        return SchemaChanges.write(
                cluster, record.build(), request.getValidateOnly(), reply(image.apply(record.build()), version, true));
    }

    /** With the link that imports it, unless another has. A link that imports its own copy again revives it. */
    private static StoredVersion linked(
            ClusterImage cluster, StoredVersion.Builder version, RegisterSchemaRequest request) {
        if (request.getImported()
                && request.getId() > 0
                && request.getLink() != 0
                && (version.getLink() == 0 || version.getLink() == request.getLink())
                && cluster.level().number() >= FeatureLevel.LINK_DELETIONS) {
            boolean again = version.getLink() != 0 && version.getSourceVersion() == request.getSourceVersion();
            version.setLink(request.getLink())
                    .setSourceVersion(request.getSourceVersion())
                    .setDeleted(version.getDeleted() && (request.getDeleted() || !again));
        }
        return version.build();
    }

    private static Optional<StoredVersion> existing(SchemaImage image, SchemaRegistration registration) {
        RegisterSchemaRequest request = registration.getRequest();
        boolean exact = request.getVersion() > 0 && isImport(image, request);
        return image.withFingerprint(registration.getFingerprint())
                .filter(schema -> request.getId() <= 0 || schema.getId() == request.getId())
                .flatMap(schema -> image.usesOf(schema.getId(), request.getSubject()))
                .filter(version -> (exact || !version.getDeleted())
                        && (request.getVersion() <= 0 || version.getVersion() == request.getVersion()))
                .max(Comparator.comparingInt(StoredVersion::getVersion));
    }

    private static Optional<RegisterSchemaResponse> reply(SchemaImage image, StoredVersion version, boolean created) {
        return Optional.of(RegisterSchemaResponse.newBuilder()
                .setVersion(Subjects.describe(image, version, false))
                .setCreated(created)
                .build());
    }

    private static boolean hasSameReferences(SchemaImage image, SchemaRegistration registration, boolean imported) {
        for (int i = 0; i < registration.getReferencedIdsCount(); i++) {
            SchemaReference reference = registration.getRequest().getSchema().getReferences(i);
            StoredVersion version = image.versions(reference.getSubject()).get(reference.getVersion());
            if (version == null || version.getId() != registration.getReferencedIds(i)) {
                return false;
            }
            if (version.getDeleted() && !imported) {
                throw new LograftException(
                        ErrorCode.INVALID_SCHEMA,
                        "the reference " + Values.shown(reference.getName())
                                + " names a deleted version; name another");
            }
        }
        return true;
    }

    /** Without its text if it is new. */
    private static StoredSchema assigned(SchemaImage image, SchemaRegistration registration) {
        RegisterSchemaRequest request = registration.getRequest();
        if (request.getId() > 0 || request.getDeleted() || !request.getGuid().isEmpty()) {
            throw Subjects.refused(
                    Subjects.named(request.getSubject())
                            + " is not in the mode IMPORT, so the registry assigns the ID; omit it, or use `lograft schema import`");
        }
        return image.withFingerprint(registration.getFingerprint())
                .min(Comparator.comparing(schema -> !schema.hasSchema()))
                .orElseGet(() -> {
                    if (image.highestId() == Integer.MAX_VALUE) {
                        throw Subjects.refused(
                                "an import has used the highest schema ID; import further schemas with unused IDs");
                    }
                    return identity(image, image.highestId() + 1, registration);
                });
    }

    private static StoredSchema imported(SchemaImage image, SchemaRegistration registration) {
        int id = registration.getRequest().getId();
        if (id <= 0) {
            throw Subjects.refused(Subjects.named(registration.getRequest().getSubject())
                    + " is being imported, so a new version must name its ID; or leave the mode IMPORT");
        }
        StoredSchema known = image.schemas().get(id);
        // A restore or a link reserves an ID without a fingerprint.
        if (known == null || known.getFingerprint().isEmpty()) {
            return identity(image, id, registration);
        }
        if (!known.getFingerprint().equals(registration.getFingerprint())) {
            throw Subjects.refused("the ID " + id
                    + " has been given to another schema, and records may carry it; import into an empty registry");
        }
        return known;
    }

    private static StoredSchema identity(SchemaImage image, int id, SchemaRegistration registration) {
        ByteBuffer digest = registration.getFingerprint().asReadOnlyByteBuffer();
        String given = registration.getRequest().getGuid().toLowerCase(Locale.ROOT);
        String guid = given.isEmpty() ? new UUID(digest.getLong(), digest.getLong()).toString() : given;
        if (!guid.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST, "the GUID is " + Values.shown(given) + "; give a UUID");
        }
        if (image.withGuid(guid).anyMatch(other -> !other.getFingerprint().equals(registration.getFingerprint()))) {
            throw Subjects.refused(
                    "the GUID " + guid + " has been given to another schema; import into an empty registry");
        }
        return StoredSchema.newBuilder()
                .setId(id)
                .setGuid(guid)
                .setFingerprint(registration.getFingerprint())
                .build();
    }

    private static int number(SchemaImage image, RegisterSchemaRequest request, boolean imported) {
        NavigableMap<Integer, StoredVersion> versions = image.versions(request.getSubject());
        String subject = Subjects.named(request.getSubject());
        int next = versions.isEmpty() ? 1 : versions.lastKey() + 1;
        if (versions.size() >= VERSIONS_MAX || next < 0) {
            throw Subjects.refused(
                    subject + " has no room for more than " + versions.size() + " versions; delete some permanently");
        }
        int wanted = request.getVersion();
        if (wanted > 0 && (imported ? versions.containsKey(wanted) : wanted != next)) {
            throw Subjects.refused("version " + wanted + " of " + subject + " cannot be created; the next is " + next);
        }
        return wanted > 0 ? wanted : next;
    }
}
