package io.lograft.service.command;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonpCharacterEscapes;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import org.jspecify.annotations.NullMarked;

/** Reads the services' JSON, and prints it for users' programs with each number as the service wrote it. Thread-safe. */
@NullMarked
public final class JsonTrees {
    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            // A row's strings and map keys may be as long as a record.
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .characterEscapes(JsonpCharacterEscapes.instance())
            .build();
    private static final ObjectMapper MAPPER = JsonMapper.builder(FACTORY)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();
    private static final DefaultIndenter INDENT = new DefaultIndenter("  ", "\n");
    private static final Separators SEPARATORS = Separators.createDefaultInstance()
            .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
            .withObjectEmptySeparator("")
            .withArrayEmptySeparator("");

    private JsonTrees() {}

    /** A null node for an empty text; fails for anything but one JSON value. */
    public static JsonNode parse(String text) throws IOException {
        try (JsonParser parser = new JsonParserDelegate(FACTORY.createParser(text)) {
            @Override
            public BigDecimal getDecimalValue() throws IOException {
                return new Verbatim(getText());
            }
        }) {
            JsonNode value = MAPPER.readTree(parser);
            return value == null ? NullNode.getInstance() : value;
        } catch (JsonProcessingException malformed) {
            throw new IOException("the response is not valid JSON: " + malformed.getOriginalMessage(), malformed);
        }
    }

    /** The fields of a record or a map. */
    public static ObjectNode object(Object fields) {
        return MAPPER.valueToTree(fields);
    }

    /** In one line. */
    public static String compact(Object value) {
        return write(MAPPER.writer(), value);
    }

    /** With each field and element on its own line. */
    public static String pretty(Object value) {
        return write(
                MAPPER.writer(new DefaultPrettyPrinter(SEPARATORS)
                        .withObjectIndenter(INDENT)
                        .withArrayIndenter(INDENT)),
                value);
    }

    private static String write(ObjectWriter writer, Object value) {
        try {
            return writer.writeValueAsString(value);
        } catch (JsonProcessingException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /** {@link BigDecimal} would print {@code 1.0E10} as {@code 1.0E+10}, and {@code 0.00000001} as {@code 1E-8}. */
    private static final class Verbatim extends BigDecimal {
        private static final long serialVersionUID = 1;

        private final String text;

        Verbatim(String text) {
            super(text);
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
