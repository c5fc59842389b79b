package io.lograft.sql.statement;

import io.lograft.sql.catalog.Relations;
import io.lograft.sql.catalog.TopicSubject;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Relation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses the formats of a persistent query's result, from its WITH clause and its first source. */
record ResultEncodings(Relations relations, WithClause with, String topic) {
    Encoding key(List<Column> columns, @Nullable Long windowMs) {
        List<Column> formatted = columns.stream()
                .filter(column -> windowMs == null || !Relation.isWindowBound(column.name()))
                .toList();
        Encoding inherited = first().filter(source -> with.dialect().inheritsEveryFormat())
                .map(Relation::key)
                .filter(key -> key.format() != Format.NONE)
                .orElse(Encoding.of(SourceColumns.keyFormat(formatted)));
        Encoding key = bind(with.key(inherited), true);
        return key.with(key.layout().windowed(windowMs));
    }

    Encoding value() {
        return bind(
                with.value(first().filter(source -> source.kind() != Relation.Kind.TOPIC
                                || source.value().format().usesRegistry())
                        .map(Relation::value)
                        .filter(value -> !value.format().isDebezium()
                                && (value.format() != Format.KAFKA
                                        || with.dialect().inheritsEveryFormat()))
                        .orElse(Encoding.of(Format.JSON))),
                false);
    }

    private Optional<Relation> first() {
        return relations.used().stream().findFirst();
    }

    /** A result has a schema of its own unless it names one. AVRO uses the registry if a source or the topic does. */
    private Encoding bind(Encoding declared, boolean key) {
        TopicSubject subject = relations.subject(topic, key);
        if (declared.schemaId() != null) {
            return subject.bind(declared);
        }
        boolean registered = declared.format() == Format.AVRO
                && declared.avroSchema() == null
                && (relations.used().stream()
                                .anyMatch(source -> source.value().format().usesRegistry())
                        || subject.latest().isPresent());
        return registered ? declared.registered(Format.AVRO_SR, null) : declared;
    }
}
