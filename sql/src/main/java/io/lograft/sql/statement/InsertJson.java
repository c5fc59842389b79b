package io.lograft.sql.statement;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.base.text.Values;
import io.lograft.sql.access.Access;
import io.lograft.sql.format.BadRecord;
import io.lograft.sql.format.JsonReader;
import io.lograft.sql.format.RecordEncoder;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import java.util.List;
import java.util.Map;
import org.apache.flink.table.data.GenericRowData;

/** Writes JSON objects to a declared stream, as INSERT INTO ... VALUES would. Methods throw {@code SqlError}. Not thread-safe. */
public final class InsertJson {
    private final Services services;
    private final Access access;
    private final Relation stream;
    private final RecordEncoder encoder;

    public InsertJson(Services services, Access access, String name) {
        this.services = services;
        this.access = access;
        stream = services.metastore()
                .relations
                .find(unquoted(name))
                .filter(relation -> !relation.table() && access.sees(relation.topic()))
                .orElseThrow(() -> new SqlError("no stream is named " + Values.shown(name) + "; see SHOW STREAMS"));
        InsertValues.requireWritable(stream, access);
        encoder = new RecordEncoder(stream, services.topics().registry());
    }

    private static String unquoted(String name) {
        return name.replaceFirst("^([`\"])(.*)\\1$", "$2");
    }

    /** Returns when the record is acknowledged. Columns that the object lacks are NULL. */
    public void insert(JsonNode object) {
        access.confirm();
        if (services.metastore()
                .relations
                .find(stream.name())
                .filter(stream::equals)
                .isEmpty()) {
            throw new SqlError(stream.name() + " has been dropped or replaced; check it, and try again");
        }
        GenericRowData row = new GenericRowData(stream.columns().size());
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            int index = stream.indexOf(unquoted(field.getKey()));
            if (index < 0) {
                throw new SqlError(stream.name() + " has no column " + Values.shown(field.getKey()) + "; see DESCRIBE");
            }
            Column column = stream.columns().get(index);
            try {
                row.setField(index, new JsonReader(column.name(), column.logicalType()).read(field.getValue()));
            } catch (BadRecord mismatch) {
                throw new SqlError(String.valueOf(mismatch.getMessage()));
            }
        }
        services.topics().send(List.of(encoder.encode(row, null, null)));
        services.copies().noteWrite();
    }
}
