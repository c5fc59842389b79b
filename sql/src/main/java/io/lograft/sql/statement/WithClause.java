package io.lograft.sql.statement;

import io.lograft.base.text.Values;
import io.lograft.sql.format.TimeParser;
import io.lograft.sql.grammar.DialectParser.PropertiesContext;
import io.lograft.sql.grammar.DialectParser.PropertyContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Layout;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.Dialect;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** The properties of CREATE STREAM and CREATE TABLE. */
final class WithClause {
    private static final List<String> NAMES = List.of(
            "kafka_topic",
            "partitions",
            "replicas",
            "retention_ms",
            "format",
            "key_format",
            "value_format",
            "key_delimiter",
            "value_delimiter",
            "value_avro_schema",
            "key_schema_id",
            "value_schema_id",
            "key_schema_full_name",
            "value_schema_full_name",
            "timestamp",
            "timestamp_format",
            "wrap_single_value",
            "key_protobuf_nullable_representation",
            "value_protobuf_nullable_representation",
            "window_type",
            "window_size");

    private final Map<String, PropertyContext> properties = new HashMap<>();

    private final Dialect dialect;

    WithClause(@Nullable PropertiesContext node, Dialect dialect) {
        this.dialect = dialect;
        if (node != null) {
            Words.properties(node).forEach((typed, property) -> {
                String name =
                        typed.toLowerCase(Locale.ROOT).replace("value_avro_schema_full_name", "value_schema_full_name");
                if (!NAMES.contains(name)) {
                    throw new SqlError(
                            property,
                            "the property " + Values.shown(typed) + " is not supported; use "
                                    + String.join(", ", NAMES));
                }
                properties.put(name, property);
            });
        }
    }

    String topic(String relation) {
        return get("kafka_topic", WithClause::topicName).orElseGet(() -> {
            if (!Topic.isValid(relation)) {
                throw new SqlError(
                        Values.shown(relation) + " cannot be a topic's name; add WITH (kafka_topic = '...')");
            }
            return relation;
        });
    }

    private static String topicName(String name) {
        if (!Topic.isValid(name)) {
            throw new IllegalArgumentException("use up to 249 letters, digits, '.', '_' and '-'");
        }
        return name;
    }

    Dialect dialect() {
        return dialect;
    }

    Optional<Integer> partitions() {
        return number("partitions", 1, Integer.MAX_VALUE).map(Long::intValue);
    }

    Optional<Short> replicas() {
        return number("replicas", 1, Short.MAX_VALUE).map(Long::shortValue);
    }

    Optional<String> retentionMs() {
        return number("retention_ms", -1, Long.MAX_VALUE).map(String::valueOf);
    }

    boolean namesFormat(String part) {
        return Stream.of("format", part + "_format", part + "_avro_schema").anyMatch(properties::containsKey);
    }

    Encoding key(Encoding absent) {
        return encoding("key", absent);
    }

    /** See {@link Layout#windowMs}. */
    Optional<Long> windowMs() {
        Optional<Long> size = get("window_size", text -> {
            String[] parts = text.strip().split("\\s+", -1);
            if (!text.strip().matches("(?i)[1-9][0-9]{0,8}\\s+(MILLISECOND|SECOND|MINUTE|HOUR|DAY)S?")
                    || !properties.containsKey("window_type")) {
                throw new IllegalArgumentException("use a size such as '10 SECONDS', beside window_type");
            }
            return TimeUnit.valueOf(parts[1].toUpperCase(Locale.ROOT).replaceFirst("S?$", "S"))
                    .toMillis(Long.parseLong(parts[0]));
        });
        return get("window_type", type -> {
            if (!type.matches(size.filter(ms -> ms > 0).isPresent() ? "(?i)TUMBLING|HOPPING" : "(?i)SESSION")) {
                throw new IllegalArgumentException("use TUMBLING or HOPPING with window_size, or SESSION without it");
            }
            return size.orElse(0L);
        });
    }

    /** Throws {@code SqlError} if a property does not apply to these columns. */
    void check(List<Column> columns, boolean derived) {
        long values = columns.stream()
                .filter(column -> column.role() == Column.Role.VALUE)
                .count();
        refuseIf("wrap_single_value", values != 1, "it applies to a value of one column, and this one has " + values);
        refuseIf("window_type", derived, "a query's result has the windows of its WINDOW clause or source");
        boolean keyless = columns.stream().noneMatch(column -> column.role() == Column.Role.KEY);
        refuseIf("window_type", keyless, "a window is part of a key; declare the key's columns");
        refuseIf(
                "key_format",
                dialect.enforcesKsqlDbLimits()
                        && derived
                        && keyless
                        && !get("key_format", WithClause::format).equals(Optional.of(Format.NONE)),
                "the result has no key");
        for (String part : List.of("key", "value")) {
            refuseIf(
                    part + "_format",
                    dialect.enforcesKsqlDbLimits() && properties.containsKey("format"),
                    "format names it already");
        }
    }

    /** Takes the columns that a declaration lists. */
    void checkDeclared(List<Column> columns) {
        for (Column column : columns) {
            refuseIf(
                    column.role().name().toLowerCase(Locale.ROOT) + "_schema_id",
                    dialect.enforcesKsqlDbLimits(),
                    "the schema gives the columns, so do not list " + column.name());
        }
    }

    private void refuseIf(String name, boolean refused, String reason) {
        var unused = get(name, text -> {
            if (refused) {
                throw new IllegalArgumentException(reason);
            }
            return text;
        });
    }

    Encoding value(Encoding absent) {
        return encoding("value", absent);
    }

    private Encoding encoding(String part, Encoding absent) {
        Optional<Format> declared =
                get(part + "_format", WithClause::format).or(() -> get("format", WithClause::format));
        Optional<String> schema = get(part + "_avro_schema", Function.identity());
        Format format = declared.orElse(schema.isPresent() ? Format.AVRO : absent.format());
        requireFormat(part + "_delimiter", format, Format.DELIMITED);
        requireFormat(part + "_avro_schema", format, Format.AVRO);
        for (String name : List.of(part + "_schema_id", part + "_schema_full_name")) {
            PropertyContext property = properties.get(name);
            if (property != null && (schema.isPresent() || !(format.usesRegistry() || format == Format.AVRO))) {
                throw new SqlError(
                        property,
                        name + " needs the format AVRO, PROTOBUF or JSON_SR, without " + part + "_avro_schema");
            }
        }
        Optional<String> schemaName = get(part + "_schema_full_name", name -> {
            if (name.isBlank()) {
                throw new IllegalArgumentException("give a name, or remove the property");
            }
            return name;
        });
        boolean unwrapped = part.equals("value")
                && !get("wrap_single_value", text -> isWrapped(text, format)).orElse(true)
                && format != Format.DELIMITED
                && format != Format.KAFKA;
        return new Encoding(
                        format == Format.AVRO
                                        && (schemaName.isPresent()
                                                || unwrapped
                                                || (dialect.alwaysRegistersAvro() && schema.isEmpty()))
                                ? Format.AVRO_SR
                                : format,
                        get(part + "_delimiter", WithClause::delimiter)
                                .orElse(declared.isPresent() ? ',' : absent.delimiter()),
                        schema.orElse(null),
                        number(part + "_schema_id", 1, Integer.MAX_VALUE)
                                .map(Long::intValue)
                                .orElse(null),
                        schemaName.orElse(null),
                        null)
                .with(new Layout(
                        unwrapped,
                        dialect.writesKsqlDbRecords(),
                        false,
                        null,
                        get(part + "_protobuf_nullable_representation", text -> isOptional(text, format))
                                .orElse(declared.isEmpty() && absent.layout().optionalFields()),
                        false));
    }

    private static boolean isOptional(String representation, Format format) {
        if (!representation.strip().equalsIgnoreCase("OPTIONAL")
                || (format != Format.PROTOBUF && format != Format.PROTOBUF_NOSR)) {
            throw new IllegalArgumentException("only OPTIONAL is supported, with the format PROTOBUF or PROTOBUF_NOSR");
        }
        return true;
    }

    private boolean isWrapped(String text, Format format) {
        boolean wrapped = Values.bool(text);
        boolean fixed = wrapped
                ? format == Format.DELIMITED || format == Format.KAFKA
                : format == Format.PROTOBUF
                        || format == Format.PROTOBUF_NOSR
                        || format.isDebezium()
                        || properties.containsKey("value_avro_schema");
        if (fixed) {
            throw new IllegalArgumentException("the format " + format + " cannot be written so; remove the property");
        }
        return wrapped;
    }

    private void requireFormat(String name, Format actual, Format required) {
        PropertyContext property = properties.get(name);
        if (property != null && actual != required) {
            throw new SqlError(property, name + " needs the format " + required + ", not " + actual);
        }
    }

    Relation.@Nullable EventTime time(List<Column> columns) {
        Optional<String> pattern = get("timestamp_format", text -> {
            TimeParser.formatter(text);
            if (!properties.containsKey("timestamp")) {
                throw new IllegalArgumentException("name its column with timestamp = '...'");
            }
            return text;
        });
        return get("timestamp", name -> {
                    Column column = columns.stream()
                            .filter(candidate -> candidate.name().equalsIgnoreCase(name.replace("`", "")))
                            .findFirst()
                            .orElseThrow(() -> new IllegalArgumentException("name one of the columns"));
                    String type = Types.shown(column.logicalType());
                    if (!type.matches(pattern.isPresent() ? "STRING" : "STRING|BIGINT|TIMESTAMP")) {
                        throw new IllegalArgumentException("the column is " + type
                                + "; use BIGINT milliseconds, a TIMESTAMP, or a STRING with timestamp_format");
                    }
                    return new Relation.EventTime(column.name(), pattern.orElse(null));
                })
                .orElse(null);
    }

    private static Format format(String text) {
        String name = text.strip().toUpperCase(Locale.ROOT).replace('-', '_');
        return Arrays.stream(Format.values())
                .filter(format -> format.name().equals(name) || (format == Format.KAFKA && name.equals("RAW")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "this format is not supported; use one of " + Arrays.toString(Format.values())));
    }

    private static char delimiter(String text) {
        String delimiter = Map.of("TAB", "\t", "SPACE", " ").getOrDefault(text.toUpperCase(Locale.ROOT), text);
        if (delimiter.length() != 1 || "\"\r\n".contains(delimiter)) {
            throw new IllegalArgumentException("use one character, TAB or SPACE");
        }
        return delimiter.charAt(0);
    }

    private Optional<Long> number(String name, long min, long max) {
        return get(name, text -> {
            boolean isLong = text.matches("-?[0-9]{1,19}") && new BigInteger(text).bitLength() < Long.SIZE;
            if (!isLong || Long.parseLong(text) < min || Long.parseLong(text) > max) {
                throw new IllegalArgumentException("use a whole number within " + min + ".." + max);
            }
            return Long.valueOf(text);
        });
    }

    private <T> Optional<T> get(String name, Function<String, T> parser) {
        PropertyContext property = properties.get(name);
        if (property == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(parser.apply(Words.value(property)));
        } catch (IllegalArgumentException invalid) {
            throw new SqlError(
                    property, name + " is " + Values.shown(Words.value(property)) + ": " + invalid.getMessage());
        }
    }
}
