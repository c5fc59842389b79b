package io.lograft.sql.translate;

import io.lograft.sql.grammar.DialectParser.AllColumnsContext;
import io.lograft.sql.grammar.DialectParser.AllFieldsContext;
import io.lograft.sql.grammar.DialectParser.FieldContext;
import io.lograft.sql.grammar.DialectParser.ItemContext;
import io.lograft.sql.grammar.DialectParser.OneColumnContext;
import io.lograft.sql.grammar.DialectParser.ReferenceContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.Scope.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;

/** A select list with its stars expanded and every column named. */
final class SelectList {
    private final Scope scope;
    private final List<Item> items = new ArrayList<>();
    private int unnamed;

    /** @param name empty for a star that only Flink can expand */
    private record Item(String name, String identity, Sql sql) {}

    SelectList(SelectContext select, Scope scope, Expressions expressions) {
        this.scope = scope;
        for (ItemContext item : select.item()) {
            if (item instanceof OneColumnContext column) {
                add(column, name(column), scope.identity(column.expression()), expressions.visit(column.expression()));
            } else if (item instanceof AllColumnsContext star) {
                expand(star);
            } else if (item instanceof AllFieldsContext) {
                throw new SqlError(item, "->* is not supported; name the struct's fields");
            }
        }
    }

    static Optional<String> alias(OneColumnContext column) {
        return column.getChildCount() == 1
                ? Optional.empty()
                : Optional.of(Words.text(column.getChild(column.getChildCount() - 1)));
    }

    private String name(OneColumnContext column) {
        ParseTree value = Scope.unwrap(column.expression());
        return alias(column).orElseGet(() -> {
            if (value instanceof ReferenceContext || value instanceof FieldContext) {
                return Words.text(value.getChild(value.getChildCount() - 1));
            }
            return "KSQL_COL_" + unnamed++;
        });
    }

    private void expand(AllColumnsContext star) {
        List<Source> sources = scope.sources.stream()
                .filter(source ->
                        star.identifier() == null || source.alias().equalsIgnoreCase(Words.text(star.identifier())))
                .toList();
        if (sources.stream().allMatch(source -> source.relation() == null)
                || sources.stream().anyMatch(source -> source.alias().isEmpty())) {
            String qualifier = star.identifier() == null ? "" : Sql.name(Words.text(star.identifier())) + ".";
            items.add(new Item("", "", Sql.of(star, qualifier + "*")));
            return;
        }
        for (Source source : sources) {
            if (source.relation() == null) {
                items.add(new Item("", "", Sql.of(star, Sql.name(source.alias()) + ".*")));
            }
            for (Column column : source.columns()) {
                boolean shared = sources.stream()
                                .flatMap(other -> other.columns().stream())
                                .filter(other -> other.name().equalsIgnoreCase(column.name()))
                                .count()
                        > 1;
                Scope.Field field = source.field(column.name());
                add(star, (shared ? source.alias() + "_" : "") + column.name(), field.identity(), Sql.of(star, field));
            }
        }
    }

    void add(ParserRuleContext node, String name, String identity, Sql value) {
        items.add(new Item(name, identity, Sql.of(node, value, "AS " + Sql.name(name))));
    }

    /** The name of the first column that is this expression. */
    Optional<String> nameOf(String identity) {
        return items.stream()
                .filter(item -> item.identity.equals(identity))
                .map(Item::name)
                .findFirst();
    }

    List<String> names() {
        return items.stream().map(Item::name).toList();
    }

    List<Sql> sql() {
        return items.stream().map(Item::sql).toList();
    }
}
