package io.lograft.cli.produce;

import io.lograft.cli.records.Row;
import io.lograft.cli.records.RowException;
import io.lograft.cli.records.RowSource;
import io.lograft.cli.schema.RegistryOptions;
import io.lograft.client.Admin;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.schema.Frame;
import io.lograft.schema.Resolved;
import io.lograft.schema.SchemaJson;
import io.lograft.schema.SchemaSource;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.RecordType;
import io.lograft.schema.protobuf.ProtobufSchema;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The schemas with which {@code produce} encodes JSON. */
@NullMarked
final class SchemaOptions {
    private static final Pattern VERSIONED = Pattern.compile("(?s)(.+?)(?::([1-9][0-9]{0,8}))?");

    @Option(
            names = "--schema",
            paramLabel = "SUBJECT[:VERSION]",
            description =
                    "Read each value as JSON, and encode it with this registered schema. Default version: the latest.")
    private @Nullable String valueSubject;

    @Option(names = "--key-schema", paramLabel = "SUBJECT[:VERSION]", description = "The same for keys.")
    private @Nullable String keySubject;

    @Option(
            names = "--message",
            paramLabel = "NAME",
            description = "The values' message in a Protobuf schema. Default: the first.")
    private @Nullable String message;

    @Mixin
    private RegistryOptions registry = new RegistryOptions();

    private record Encoder(String subject, int id, RecordType type) {
        byte @Nullable [] encode(String what, byte @Nullable [] json, long line) throws RowException {
            if (json == null) {
                return null;
            }
            try {
                String text = StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(json))
                        .toString();
                return Frame.write(id, type.indexes(), type.fromJson(text.replaceFirst("^\uFEFF", "")));
            } catch (CharacterCodingException notText) {
                throw new RowException(line, "has a " + what + " that is not UTF-8; give JSON");
            } catch (RecordMismatch mismatch) {
                throw new RowException(
                        line, "has a " + what + " that does not match " + subject + ": " + mismatch.getMessage());
            }
        }
    }

    /** The rows with their keys and values encoded. */
    RowSource encoding(RowSource rows, Admin admin) throws CommandFailure {
        if (valueSubject == null && (message != null || (keySubject == null && registry.isSet()))) {
            throw new CommandFailure(ExitCode.USAGE, "--message and --schema-registry need --schema");
        }
        if (valueSubject == null && keySubject == null) {
            return rows;
        }
        SchemaSource source = registry.open(admin);
        Encoder keys = keySubject == null ? null : encoder(source, keySubject, null);
        Encoder values = valueSubject == null ? null : encoder(source, valueSubject, message);
        return new RowSource() {
            @Override
            public @Nullable Row next() throws IOException {
                Row row = rows.next();
                while (row != null && values != null && row.key() == null && isBlank(row.value())) {
                    row = rows.next();
                }
                return row == null
                        ? null
                        : new Row(
                                row.partition(),
                                row.timestampMs(),
                                keys == null ? row.key() : keys.encode("key", row.key(), line()),
                                values == null ? row.value() : values.encode("value", row.value(), line()),
                                row.headers());
            }

            @Override
            public long line() {
                return rows.line();
            }
        };
    }

    private static boolean isBlank(byte @Nullable [] value) {
        return value != null && IntStream.range(0, value.length).allMatch(i -> Character.isWhitespace(value[i]));
    }

    private static Encoder encoder(SchemaSource source, String name, @Nullable String message) throws CommandFailure {
        Matcher parts = VERSIONED.matcher(name);
        if (!parts.matches()) {
            throw new CommandFailure(ExitCode.USAGE, "the subject is empty; give one such as orders-value");
        }
        RegisteredSchema registered = source.version(
                        parts.group(1), parts.group(2) == null ? -1 : Integer.parseInt(parts.group(2)))
                .getRegistered();
        ParsedSchema schema = Resolved.of(registered.getSchema(), source).parsed();
        try {
            if (message == null) {
                return new Encoder(name, registered.getId(), schema.recordType(List.of()));
            }
            if (schema instanceof ProtobufSchema file) {
                return new Encoder(name, registered.getId(), file.recordType(message));
            }
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--message needs a Protobuf schema, but " + name + " is " + SchemaJson.name(schema.type()));
        } catch (RecordMismatch unknown) {
            throw new CommandFailure(ExitCode.USAGE, name + ": " + unknown.getMessage());
        }
    }
}
