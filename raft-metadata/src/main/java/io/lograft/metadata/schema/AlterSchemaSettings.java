package io.lograft.metadata.schema;

import com.google.protobuf.UnknownFieldSet;
import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.SchemaRecord;
import io.lograft.proto.metadata.v1.StoredSchemaSettings;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.AlterSchemaSettingsResponse;
import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.proto.v1.SchemaMode;
import io.lograft.proto.v1.SchemaSettings;
import java.util.stream.Stream;

/** Changes the settings of a subject or of the registry. */
public final class AlterSchemaSettings {
    private AlterSchemaSettings() {}

    public static Decision<MetadataRecord, AlterSchemaSettingsResponse> decide(
            ClusterImage cluster, AlterSchemaSettingsRequest request) {
        SchemaImage image = cluster.schemas();
        String subject = request.getSubject();
        SchemaSettings set = request.getSet().toBuilder()
                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                .build();
        if (!subject.isEmpty()) {
            Subjects.checkName(subject);
        }
        if (set.getCompatibility() == SchemaCompatibility.UNRECOGNIZED || set.getMode() == SchemaMode.UNRECOGNIZED) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "the compatibility level or the mode is unknown; use one of schema.proto");
        }
        SchemaSettings before = Subjects.own(image, subject);
        SchemaSettings.Builder after = before.toBuilder();
        if (request.getClearConfig()) {
            after.clearCompatibility().clearNormalize();
        }
        if (request.getClearMode()) {
            after.clearMode();
        }
        after.mergeFrom(set);
        if (after.getMode() == before.getMode() && !after.build().equals(before)) {
            Subjects.requireWritable(image, subject);
        }
        if (after.getMode() == SchemaMode.SCHEMA_MODE_IMPORT
                && after.getMode() != before.getMode()
                && !request.getForce()) {
            Stream<String> affected = subject.isEmpty() ? image.subjects().keySet().stream() : Stream.of(subject);
            if (affected.anyMatch(
                    each -> Subjects.newestFirst(image, each, false).findFirst().isPresent())) {
                throw Subjects.refused(
                        Subjects.named(subject)
                                + " has versions, and the mode IMPORT would stop their producers from adding more; force it if that is intended");
            }
        }
        return SchemaChanges.write(
                cluster,
                SchemaRecord.newBuilder()
                        .addSettings(StoredSchemaSettings.newBuilder()
                                .setSubject(subject)
                                .setSettings(after))
                        .build(),
                request.getValidateOnly(),
                AlterSchemaSettingsResponse.newBuilder().setPrevious(before).build());
    }
}
