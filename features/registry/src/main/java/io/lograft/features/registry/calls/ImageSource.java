package io.lograft.features.registry.calls;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.metadata.schema.Subjects;
import io.lograft.proto.metadata.v1.StoredSchema;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.SchemaSource;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The registry in a node's metadata.
 *
 * @param guard throws if a subject must not be read
 */
record ImageSource(Supplier<SchemaImage> images, Consumer<String> guard) implements SchemaSource {
    @Override
    public RegisteredSchema byId(int id) {
        return first(Stream.ofNullable(images.get().schemas().get(id)), "ID " + id);
    }

    @Override
    public RegisteredSchema byGuid(UUID guid) {
        return first(images.get().withGuid(guid.toString()), "GUID " + guid);
    }

    private static RegisteredSchema first(Stream<StoredSchema> candidates, String name) {
        return Subjects.describe(
                candidates.filter(StoredSchema::hasSchema).findFirst().orElseThrow(() -> unknown(name)), true);
    }

    static LograftException unknown(String name) {
        return new LograftException(
                ErrorCode.UNKNOWN_SCHEMA, "no schema has the " + name + "; " + ErrorCode.UNKNOWN_SCHEMA.remedy());
    }

    @Override
    public SchemaVersion version(String subject, int version) {
        guard.accept(subject);
        SchemaImage image = images.get();
        return Subjects.describe(image, Subjects.version(image, subject, version, version > 0), true);
    }
}
