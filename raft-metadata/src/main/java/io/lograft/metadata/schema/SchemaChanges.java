package io.lograft.metadata.schema;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.op.SchemaConfigs;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.SchemaRecord;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** What the operations that change the registry share. */
public final class SchemaChanges {
    private SchemaChanges() {}

    /** Turns a refusal into the reply's error, and fills the reply on success. */
    public static <Q, R> Decision<MetadataRecord, Consumer<ControlResponse.Builder>> answer(
            BiFunction<ClusterImage, Q, Decision<MetadataRecord, R>> operation,
            ClusterImage image,
            Q request,
            BiConsumer<ControlResponse.Builder, R> fill) {
        try {
            Decision<MetadataRecord, R> decision = operation.apply(image, request);
            return new Decision<>(decision.records(), answer -> fill.accept(answer, decision.reply()));
        } catch (LograftException refused) {
            return Decision.noChange(answer -> answer.getErrorBuilder()
                    .setCodeValue(refused.code().number())
                    .setMessage(String.valueOf(refused.getMessage())));
        }
    }

    public static void requireLevel(ClusterImage image) {
        if (image.level().number() < FeatureLevel.SCHEMAS) {
            throw new LograftException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "the schema registry needs feature level " + FeatureLevel.SCHEMAS + ", and the cluster is at "
                            + image.level().number() + "; once all nodes are upgraded, run: lograft feature upgrade");
        }
    }

    static <R> Decision<MetadataRecord, R> write(
            ClusterImage image, SchemaRecord record, boolean validateOnly, R reply) {
        requireLevel(image);
        long bytes = image.schemas().apply(record).bytes();
        if (bytes > image.schemas().bytes() && bytes > SchemaConfigs.bytesMax(image)) {
            throw Subjects.refused("the registry would take " + bytes + " bytes, and " + SchemaConfigs.BYTES_MAX
                    + " is " + SchemaConfigs.bytesMax(image)
                    + "; delete versions permanently, or raise that cluster setting");
        }
        return validateOnly
                ? Decision.noChange(reply)
                : new Decision<>(
                        List.of(MetadataRecord.newBuilder().setSchemas(record).build()), reply);
    }
}
