package io.lograft.metadata.schema;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.SchemaRecord;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsResponse;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** Deletes versions, first softly and then permanently. */
public final class DeleteSchemaVersions {
    private DeleteSchemaVersions() {}

    public static Decision<MetadataRecord, DeleteSchemaVersionsResponse> decide(
            ClusterImage cluster, DeleteSchemaVersionsRequest request) {
        SchemaImage image = cluster.schemas();
        List<StoredVersion> versions = selected(image, request);
        Subjects.requireWritable(image, request.getSubject());
        Set<StoredVersion> going = Set.copyOf(versions);
        // A soft-deleted schema still resolves, so it needs its references until it is removed.
        Predicate<StoredVersion> stays = use -> !going.contains(use) && (request.getPermanent() || !use.getDeleted());
        SchemaRecord.Builder record = SchemaRecord.newBuilder();
        DeleteSchemaVersionsResponse.Builder response = DeleteSchemaVersionsResponse.newBuilder();
        for (StoredVersion version : versions) {
            image.referrers(version)
                    .flatMap(image::usesOf)
                    .filter(stays)
                    .findFirst()
                    .ifPresent(referrer -> {
                        throw new LograftException(
                                ErrorCode.SCHEMA_REFERENCED,
                                "the schema with the ID " + referrer.getId() + " references version "
                                        + version.getVersion() + " of " + Subjects.named(version.getSubject())
                                        + "; first delete it" + (request.getPermanent() ? " permanently" : ""));
                    });
            response.addVersions(version.getVersion());
            if (!request.getPermanent()) {
                record.addVersions(version.toBuilder().setDeleted(true));
                continue;
            }
            record.addRemovedVersions(version);
            if (image.usesOf(version.getId()).noneMatch(stays)) {
                record.addSchemas(Objects.requireNonNull(image.schemas().get(version.getId())).toBuilder()
                        .clearSchema());
            }
        }
        if (request.getVersion() == 0) {
            record.addSettingsBuilder().setSubject(request.getSubject());
        }
        return SchemaChanges.write(cluster, record.build(), request.getValidateOnly(), response.build());
    }

    private static List<StoredVersion> selected(SchemaImage image, DeleteSchemaVersionsRequest request) {
        String subject = request.getSubject();
        boolean latestLive = request.getVersion() == Subjects.LATEST && !request.getPermanent();
        StoredVersion one = Subjects.version(image, subject, request.getVersion(), !latestLive);
        Collection<StoredVersion> named =
                request.getVersion() == 0 ? image.versions(subject).values() : List.of(one);
        List<StoredVersion> live =
                named.stream().filter(version -> !version.getDeleted()).toList();
        if (live.isEmpty() != request.getPermanent()) {
            throw new LograftException(
                    ErrorCode.SCHEMA_DELETION_ORDER,
                    (request.getVersion() == 0 ? "" : "version " + one.getVersion() + " of ")
                            + Subjects.named(subject)
                            + (request.getPermanent()
                                    ? " is not soft-deleted; do that first"
                                    : " is soft-deleted already; delete it permanently to remove it"));
        }
        return request.getPermanent() ? List.copyOf(named) : live;
    }
}
