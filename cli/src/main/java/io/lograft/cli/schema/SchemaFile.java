package io.lograft.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.base.text.Values;
import io.lograft.cli.common.InputFile;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.SchemaJson;
import io.lograft.schema.model.JsonText;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A subject and a schema in a file. */
public final class SchemaFile {
    private static final Pattern REFERENCE = Pattern.compile("([^=]+)=(.+?)(?::([1-9][0-9]{0,8}))?");
    private static final Pattern JSON_START = Pattern.compile("(?s)(?:\\s|//[^\\n]*+|/\\*.*?\\*/)*+[{\\[\"]");
    private static final Set<String> AVRO_ONLY =
            Set.of("record", "enum", "fixed", "map", "int", "long", "float", "double", "bytes");

    @Parameters(
            index = "0",
            paramLabel = "SUBJECT",
            description = "The subject, such as orders-value for the values of the topic orders.")
    private String subject = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The schema, or - for standard input.")
    private Path file = Path.of("-");

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "avro, protobuf or json. Default: by the file's extension and content.")
    private @Nullable String type;

    @Option(
            names = "--reference",
            paramLabel = "NAME=SUBJECT[:VERSION]",
            description =
                    "A registered schema that this one uses by that name. Default version: the latest. May be repeated.")
    private List<String> references = new ArrayList<>();

    String subject() {
        return subject;
    }

    Schema read() throws IOException, CommandFailure {
        String text = InputFile.read(file).text();
        Schema.Builder schema = Schema.newBuilder()
                .setText(text)
                .setType(type == null ? guess(file.toString(), text) : SchemaJson.type(type));
        for (String reference : references) {
            Matcher parts = REFERENCE.matcher(reference);
            if (!parts.matches()) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "--reference is " + Values.shown(reference) + "; write NAME=SUBJECT or NAME=SUBJECT:VERSION");
            }
            schema.addReferencesBuilder()
                    .setName(parts.group(1))
                    .setSubject(parts.group(2))
                    .setVersion(parts.group(3) == null ? -1 : Integer.parseInt(parts.group(3)));
        }
        return schema.build();
    }

    /** Avro schemas are kept in .json files too. */
    public static SchemaType guess(String fileName, String text) {
        String name = fileName.toLowerCase(Locale.ROOT);
        if (name.endsWith(".avsc")) {
            return SchemaType.SCHEMA_TYPE_AVRO;
        }
        if (name.endsWith(".proto")
                || (!name.endsWith(".json") && !JSON_START.matcher(text).lookingAt())) {
            return SchemaType.SCHEMA_TYPE_PROTOBUF;
        }
        JsonNode json = JsonText.commentedSchema(text);
        return json.isTextual()
                        || json.isArray()
                        || AVRO_ONLY.contains(json.path("type").asText())
                ? SchemaType.SCHEMA_TYPE_AVRO
                : SchemaType.SCHEMA_TYPE_JSON;
    }
}
