package io.lograft.features.registry.calls;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.metadata.schema.RegisterSchema;
import io.lograft.metadata.schema.Subjects;
import io.lograft.proto.internal.v1.SchemaRegistration;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaResponse;
import io.lograft.proto.v1.Schema;
import io.lograft.schema.Compatibility;
import io.lograft.schema.Resolved;
import java.util.List;
import java.util.Optional;

/**
 * A new schema after this node has parsed and checked it.
 *
 * @param known the response, if the controller need not be asked
 */
record Registration(SchemaRegistration request, Optional<RegisterSchemaResponse> known) {
    static Registration check(ClusterImage cluster, RegisterSchemaRequest message, SchemaReads reads) {
        SchemaImage image = cluster.schemas();
        String subject = message.getSubject();
        Resolved schema = reads.resolve(message.getSchema());
        Schema stored = schema.toStore(
                message.getNormalize() || Subjects.effective(image, subject).getNormalize());
        if (!stored.getText().equals(message.getSchema().getText())) {
            // The stored text may be longer, and must stay within the limits too.
            reads.resolve(stored);
        }
        SchemaRegistration request = RegisterSchema.withBasis(
                image,
                SchemaRegistration.newBuilder()
                        .setRequest(message.toBuilder().setSchema(stored))
                        .setFingerprint(reads.identity().fingerprint(message.getSchema(), schema))
                        .addAllReferencedIds(schema.referencedIds())
                        .build());
        Optional<RegisterSchemaResponse> outcome =
                RegisterSchema.decide(cluster, request).reply();
        boolean created = outcome.isPresent() && outcome.get().getCreated();
        if (created) {
            reads.identity().requireReadable(stored, schema, cluster.level());
        }
        if (created && !message.getDeleted()) {
            ValidationSwitch.checkVersion(cluster, subject, schema);
        }
        if (created && !RegisterSchema.isImport(image, message)) {
            if (image.withFingerprint(request.getFingerprint()).findFirst().isEmpty()) {
                schema.checkNew();
            }
            List<String> problems = reads.problems(subject, schema, Subjects.toCompare(image, subject));
            if (!problems.isEmpty()) {
                throw new LograftException(
                        ErrorCode.INCOMPATIBLE_SCHEMA,
                        "the schema is incompatible with subject " + Values.shown(subject) + " at the level "
                                + Compatibility.name(request.getCompatibility()) + ": " + String.join("; ", problems));
            }
        }
        return new Registration(
                request, outcome.filter(response -> !response.getCreated() || message.getValidateOnly()));
    }
}
