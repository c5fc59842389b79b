package io.lograft.sql.statement;

import io.lograft.base.text.Values;
import io.lograft.sql.engine.FlinkErrors;
import io.lograft.sql.grammar.DialectParser.ColumnContext;
import io.lograft.sql.grammar.DialectParser.CreateContext;
import io.lograft.sql.grammar.DialectParser.IdentifierContext;
import io.lograft.sql.grammar.DialectParser.TypeContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Column.Role;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.flink.table.api.TableException;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.types.logical.LogicalType;

/** The column list of CREATE STREAM and CREATE TABLE. */
final class DeclaredColumns {
    private DeclaredColumns() {}

    static List<Column> of(CreateContext create, boolean table) {
        Set<String> primaryKey = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        if (create.primaryKey() != null) {
            for (IdentifierContext key : create.primaryKey().columnList().identifier()) {
                if (create.column().stream()
                        .noneMatch(column -> Words.text(column.identifier()).equalsIgnoreCase(Words.text(key)))) {
                    throw new SqlError(key, Values.shown(Words.text(key)) + " is not one of the columns");
                }
                primaryKey.add(Words.text(key));
            }
        }
        List<Column> columns = new ArrayList<>();
        for (ColumnContext node : create.column()) {
            String name = Words.text(node.identifier());
            if (columns.stream().anyMatch(column -> column.name().equalsIgnoreCase(name))) {
                throw new SqlError(node, "two columns are named " + Values.shown(name) + "; rename one");
            }
            boolean primary = node.PRIMARY() != null || primaryKey.contains(name);
            if ((primary || node.KEY() != null) && primary != table) {
                throw new SqlError(
                        node,
                        table ? "a table's key is declared with PRIMARY KEY" : "a stream's key is declared with KEY");
            }
            columns.add(column(node, name, primary || node.KEY() != null));
        }
        return columns;
    }

    private static Column column(ColumnContext node, String name, boolean key) {
        LogicalType type = type(node.type());
        if (node.HEADER() == null && node.HEADERS() == null) {
            return Column.of(name, type, key ? Role.KEY : Role.VALUE);
        }
        if (key) {
            throw new SqlError(node, "a header column cannot be part of the key; remove it from PRIMARY KEY");
        }
        String required = node.HEADER() == null ? "ARRAY<STRUCT<key STRING, value BYTES>>" : "BYTES";
        if (!Types.shown(type).equalsIgnoreCase(required)) {
            throw new SqlError(node.type(), "this header column must be " + required + ", got " + Types.shown(type));
        }
        return node.HEADER() == null
                ? Column.of(name, type, Role.HEADERS)
                : new Column(name, type.asSerializableString(), Role.HEADER, Words.text(node.STRING()));
    }

    static LogicalType type(TypeContext node) {
        if (Types.flink(node).matches("(?s).*\\b(DECIMAL|NUMERIC)([,>].*)?")) {
            throw new SqlError(node, "DECIMAL needs a precision and a scale, as in DECIMAL(10, 2)");
        }
        try {
            LogicalType type = Types.parse(Types.flink(node));
            return Types.stored(type);
        } catch (ValidationException | TableException malformed) {
            throw new SqlError(node, "invalid type: " + FlinkErrors.cause(malformed));
        } catch (SqlError unsupported) {
            throw unsupported.orAt(node);
        }
    }
}
