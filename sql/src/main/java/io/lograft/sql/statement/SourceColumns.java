package io.lograft.sql.statement;

import io.lograft.sql.catalog.Relations;
import io.lograft.sql.catalog.TopicSubject;
import io.lograft.sql.format.AvroCodec;
import io.lograft.sql.format.RecordEncoder;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Column.Role;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.BigIntType;

/** Completes the columns and formats of a declaration, from the topic's schemas or records. */
final class SourceColumns {
    private final List<Column> columns;
    private final Encoding key;
    private final Encoding value;

    SourceColumns(
            Relations relations, WithClause with, String topic, boolean exists, List<Column> declared, boolean table) {
        columns = new ArrayList<>(declared);
        TopicSubject keys = relations.subject(topic, true);
        TopicSubject values = relations.subject(topic, false);
        Encoding named = value(values, with.value(Encoding.of(Format.JSON)));
        boolean infers = !has(Role.VALUE);
        List<Column> inferred = infers
                        && exists
                        && named.format() == Format.JSON
                        && !named.layout().unwrapped()
                ? relations.sampledColumns(topic)
                : List.of();
        value = !inferred.isEmpty()
                ? named.with(named.layout().asInferred())
                : infers && !with.namesFormat("value") ? values.latest().orElse(named) : named;

        Encoding namedKey =
                with.key(Encoding.of(with.dialect().defaultsToKafkaKeys() ? Format.KAFKA : keyFormat(columns)));
        boolean findsKey = table
                && !has(Role.KEY)
                && !with.namesFormat("key")
                && value.format().usesRegistry();
        Encoding bound = findsKey ? keys.latest().orElse(namedKey) : keys.bind(namedKey);
        // With format = 'AVRO', the key's subject may be registered later than the value's.
        key = (bound.format() == Format.AVRO && value.format().usesRegistry()
                        ? bound.registered(Format.AVRO_SR, null)
                        : bound)
                .with(namedKey.layout().windowed(with.windowMs().orElse(null)));
        List<Column> fields = !infers
                ? List.of()
                : value.avroSchema() == null ? values.columns(value) : avroColumns(value.avroSchema());
        if (!has(Role.KEY)) {
            List<Column> keyFields = keys.columns(key);
            // A stream's record can lack its key, and the value's field of the same name would be hidden.
            add(table || keyFields.stream().noneMatch(field -> contains(fields, field)) ? keyFields : List.of());
        }
        add(fields);
        add(inferred);
        if (key.layout().windowMs() != null && has(Role.KEY)) {
            if (columns.stream().anyMatch(column -> Relation.isWindowBound(column.name()))) {
                throw new SqlError("window_type adds the columns WINDOWSTART and WINDOWEND; do not declare them");
            }
            Relation.WINDOW_BOUNDS.forEach(name -> columns.add(Column.of(name, new BigIntType(), Role.KEY)));
        }
    }

    /** With a column that the latest schema lacks, the first write registers a new version. */
    private Encoding value(TopicSubject subject, Encoding declared) {
        Encoding bound = subject.bind(declared);
        if (declared.schemaId() != null || bound.schemaId() == null || !has(Role.VALUE)) {
            return bound;
        }
        List<Column> fields = subject.columns(bound);
        boolean extended =
                columns.stream().anyMatch(column -> column.role() == Role.VALUE && !contains(fields, column));
        // Protobuf's fields are numbered by position, and another field's number would give readers wrong values.
        List<Column> listed =
                columns.stream().filter(column -> column.role() == Role.VALUE).toList();
        boolean keepsNumbers = bound.format() != Format.PROTOBUF
                || IntStream.range(0, fields.size())
                        .allMatch(i -> i < listed.size()
                                && listed.get(i).name().equals(fields.get(i).name()));
        return extended && keepsNumbers ? subject.successor(bound) : bound;
    }

    private static boolean contains(List<Column> all, Column column) {
        return all.stream().anyMatch(other -> other.name().equalsIgnoreCase(column.name()));
    }

    /** The default for these columns. */
    static Format keyFormat(List<Column> columns) {
        return RecordEncoder.fitsKafkaFormat(columns.stream()
                        .filter(column -> column.role() == Role.KEY)
                        .map(Column::logicalType)
                        .toList())
                ? Format.KAFKA
                : Format.JSON;
    }

    private static List<Column> avroColumns(String schema) {
        return AvroCodec.columns(schema).getFields().stream()
                .map(field -> Column.of(field.getName(), field.getType(), Role.VALUE))
                .toList();
    }

    private boolean has(Role role) {
        return columns.stream().anyMatch(column -> column.role() == role);
    }

    private void add(List<Column> more) {
        columns.addAll(
                more.stream().filter(column -> !contains(columns, column)).toList());
    }

    List<Column> columns() {
        return columns;
    }

    Encoding key() {
        return key;
    }

    Encoding value() {
        return value;
    }
}
