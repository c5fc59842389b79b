package io.lograft.schema;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.LograftException;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.RecordType;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.function.Executable;

/** Schemas from texts in which single quotes stand for double ones. */
final class TestSchemas {
    private TestSchemas() {}

    static Resolved avro(String text, String... references) {
        return of(SchemaType.SCHEMA_TYPE_AVRO, text, references);
    }

    static Resolved json(String text, String... references) {
        return of(SchemaType.SCHEMA_TYPE_JSON, text, references);
    }

    /** In proto3, unless it names a syntax. */
    static Resolved proto(String text, String... references) {
        return of(
                SchemaType.SCHEMA_TYPE_PROTOBUF,
                (text.startsWith("syntax") ? "" : "syntax = 'proto3'; ") + text,
                references);
    }

    /** The references are pairs of a name and a text. */
    static Resolved of(SchemaType type, String text, String... references) {
        Schema.Builder schema = Schema.newBuilder().setType(type).setText(quoted(text));
        for (int i = 0; i < references.length; i += 2) {
            schema.addReferencesBuilder().setName(references[i]).setSubject("s").setVersion(i + 1);
        }
        return Resolved.of(
                schema.build(),
                (subject, version) -> SchemaVersion.newBuilder()
                        .setVersion(version)
                        .setRegistered(RegisteredSchema.newBuilder()
                                .setId(version)
                                .setSchema(Schema.newBuilder().setType(type).setText(quoted(references[version]))))
                        .build());
    }

    static String quoted(String text) {
        return text.replace('\'', '"');
    }

    static RecordType type(Resolved schema) {
        return schema.parsed().recordType(List.of());
    }

    static String roundTrip(Resolved schema, String json) {
        ByteBuffer payload = ByteBuffer.wrap(type(schema).fromJson(quoted(json)));
        type(schema).validate(payload);
        return type(schema).toJson(payload).replace('"', '\'');
    }

    /** Each problem as PATH:RULE. */
    static String verdict(Resolved reader, Resolved writer) {
        return reader.problemsReading(writer).stream()
                .map(problem -> problem.path() + ":" + problem.rule())
                .collect(Collectors.joining(" "));
    }

    static void assertFails(String expected, Executable action) {
        RuntimeException failure = assertThrows(RuntimeException.class, action);
        assertTrue(failure instanceof RecordMismatch || failure instanceof LograftException, failure::toString);
        assertTrue(failure.getMessage().contains(expected), failure.getMessage());
    }

    @SafeVarargs
    static <T> T pick(Random random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
