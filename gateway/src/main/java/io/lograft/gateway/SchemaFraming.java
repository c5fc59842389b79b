package io.lograft.gateway;

import com.google.protobuf.UnsafeByteOperations;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.metadata.v1.StoredSchema;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.Frame;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Puts Confluent's framing before the values of records that name their schema. Pure. */
@NullMarked
final class SchemaFraming {
    private static final int PATH_MAX = 20;

    private SchemaFraming() {}

    /** Completes at once, with the same list, if no record names a schema. */
    static CompletableFuture<List<PublishRecord>> frame(
            List<PublishRecord> records, NodeMetadata metadata, EventLoop loop) {
        return records.stream().noneMatch(SchemaFraming::namesSchema)
                ? CompletableFuture.completedFuture(records)
                : metadata.read(loop, image -> frame(records, image));
    }

    static boolean namesSchema(PublishRecord record) {
        return record.getSchemaId() != 0 || record.getSchemaMessagePathCount() > 0;
    }

    /** Throws if any record's schema is unknown. A tombstone stays one. */
    static List<PublishRecord> frame(List<PublishRecord> records, ClusterImage image) {
        return records.stream()
                .map(record -> namesSchema(record) && record.hasValue() ? framed(record, image) : record)
                .toList();
    }

    private static PublishRecord framed(PublishRecord record, ClusterImage image) {
        StoredSchema stored = image.schemas().schemas().get(record.getSchemaId());
        if (stored == null || !stored.hasSchema()) {
            throw new LograftException(
                    ErrorCode.UNKNOWN_SCHEMA,
                    "a record's schema_id is " + Integer.toUnsignedString(record.getSchemaId())
                            + ", which is not registered, so no record of the request was written; use the ID that RegisterSchema returns");
        }
        boolean protobuf = stored.getSchema().getType() == SchemaType.SCHEMA_TYPE_PROTOBUF;
        List<Integer> path = record.getSchemaMessagePathList();
        if (path.size() > (protobuf ? PATH_MAX : 0) || path.stream().anyMatch(index -> index < 0)) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "a record's schema_message_path has " + path.size()
                            + " entries; it is only for Protobuf schemas, and takes at most " + PATH_MAX
                            + " positions");
        }
        byte[] framed = Frame.write(
                record.getSchemaId(),
                protobuf && path.isEmpty() ? List.of(0) : path,
                record.getValue().toByteArray());
        return record.toBuilder()
                .setValue(UnsafeByteOperations.unsafeWrap(framed))
                .build();
    }
}
