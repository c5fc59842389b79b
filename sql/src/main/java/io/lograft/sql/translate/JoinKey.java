package io.lograft.sql.translate;

import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.grammar.DialectParser.ComparisonContext;
import io.lograft.sql.grammar.DialectParser.JoinContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.grammar.DialectParser.ValueContext;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key that ksqlDB gives a join's rows: the value on which the last join compares.
 *
 * @param columns the columns that have this value in a row with both sides
 * @param synthetic the name by which a query selects the key if it is no column
 */
record JoinKey(
        Sql value, List<Scope.Field> columns, @Nullable String synthetic) {
    /** Null without a join on an equality, and if tables are joined on a foreign key, which keeps the first table's key. */
    static @Nullable JoinKey of(SelectContext select, Expressions expressions) {
        Scope scope = expressions.scope;
        JoinKey key = null;
        for (int i = 0; i < select.join().size(); i++) {
            JoinContext join = select.join(i);
            Scope.Source joined = scope.sources.get(i + 1);
            Optional<ComparisonContext> equality = Stream.ofNullable(join.expression())
                    .flatMap(From::equalities)
                    .findFirst();
            if (equality.isEmpty()) {
                return null;
            }
            int side = scope.fields(equality.get().value(0))
                            .anyMatch(field -> field.source().equals(joined))
                    ? 1
                    : 0;
            ValueContext left = equality.get().value(side);
            ValueContext right = equality.get().value(1 - side);
            List<Scope.Field> known = key == null ? scope.sources.get(0).keys() : key.columns;
            boolean continues = known.stream().map(Scope.Field::identity).anyMatch(scope.identity(left)::equals);
            if (scope.sources.get(0).isTable()
                    && (!continues || hasCompoundKey(joined) || hasCompoundKey(scope.sources.get(0)))) {
                continue;
            }
            int kind = join.side == null ? DialectParser.INNER : join.side.getType();
            List<Scope.Field> columns = new ArrayList<>();
            if (kind != DialectParser.FULL) {
                columns.addAll(
                        continues && key != null
                                ? known
                                : scope.resolve(left).stream().toList());
                scope.resolve(right).ifPresent(columns::add);
            }
            Sql value = kind == DialectParser.FULL
                    ? Sql.of(join, "COALESCE(", expressions.visit(left), ",", expressions.visit(right), ")")
                    : expressions.visit(kind == DialectParser.RIGHT ? right : left);
            key = new JoinKey(value, columns, columns.isEmpty() ? scope.unusedName("ROWKEY") : null);
        }
        return key;
    }

    /** The identities under which the select list may have it. */
    List<String> identities() {
        return synthetic == null ? columns.stream().map(Scope.Field::identity).toList() : List.of(synthetic);
    }

    private static boolean hasCompoundKey(Scope.Source table) {
        return table.keys().size() > (table.isWindowed() ? 1 + Relation.WINDOW_BOUNDS.size() : 1);
    }
}
