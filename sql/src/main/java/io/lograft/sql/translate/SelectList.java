package io.lograft.sql.translate;

import io.lograft.sql.grammar.DialectParser.AllColumnsContext;
import io.lograft.sql.grammar.DialectParser.AllFieldsContext;
import io.lograft.sql.grammar.DialectParser.FieldContext;
import io.lograft.sql.grammar.DialectParser.ItemContext;
import io.lograft.sql.grammar.DialectParser.OneColumnContext;
import io.lograft.sql.grammar.DialectParser.ReferenceContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.Scope.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;

/** A select list with its stars expanded and every column named. */
final class SelectList {
    private static final String UNNAMED = "KSQL_COL";

    private final SelectContext select;
    private final Scope scope;
    private final Expressions expressions;
    private final Dialect dialect;
    private final List<Item> items = new ArrayList<>();
    private int unnamed;

    /**
     * @param name empty for a star that only Flink can expand
     * @param qualified the name to use if another column has the same
     */
    private record Item(ParserRuleContext node, String name, String qualified, String identity, Sql value) {
        Item with(String newName, Sql newValue) {
            return new Item(node, newName, qualified, identity, newValue);
        }
    }

    SelectList(SelectContext select, Expressions expressions) {
        this.select = select;
        this.expressions = expressions;
        scope = expressions.scope;
        dialect = expressions.context.dialect;

        for (ItemContext item : select.item()) {
            if (item instanceof OneColumnContext column) {
                add(column);
            } else if (item instanceof AllColumnsContext star) {
                expand(star);
            } else if (item instanceof AllFieldsContext star) {
                expand(star);
            }
        }
    }

    static Optional<String> alias(OneColumnContext column) {
        return column.getChildCount() == 1
                ? Optional.empty()
                : Optional.of(Words.text(column.getChild(column.getChildCount() - 1)));
    }

    private void add(OneColumnContext column) {
        ParseTree value = Scope.unwrap(column.expression());
        String name = alias(column)
                .orElseGet(() -> value instanceof ReferenceContext || value instanceof FieldContext
                        ? Words.text(value.getChild(value.getChildCount() - 1))
                        : generatedName());
        String qualified = name;
        if (alias(column).isEmpty() && value instanceof FieldContext) {
            name = fieldName(name);
            qualified = name;
        } else if (alias(column).isEmpty()
                && value instanceof ReferenceContext reference
                && reference.identifier().size() == 2
                && scope.count(name) > 1) {
            qualified = Words.text(reference.identifier(0)) + "_" + name;
        }
        items.add(new Item(
                column,
                dialect.qualifiesJoinColumns() ? qualified : name,
                qualified,
                scope.identity(column.expression()),
                expressions.visit(column.expression())));
    }

    String generatedName() {
        String name = UNNAMED + "_" + unnamed++;
        return dialect.renamesTakenNames() && scope.count(name) > 0 ? generatedName() : name;
    }

    /** ksqlDB numbers a struct's field whose name is taken. */
    private String fieldName(String field) {
        String name = field;
        for (int number = 1; dialect.renamesTakenNames() && (scope.count(name) > 0 || has(name)); number++) {
            name = field + "_" + number;
        }
        return name;
    }

    private void expand(AllFieldsContext star) {
        Sql struct = expressions.narrowed(star.expression());
        LogicalType type = expressions.context.typing.require(struct, star);
        if (!(type instanceof RowType row)) {
            throw new SqlError(star, "->* needs a STRUCT, got " + Types.shown(type));
        }
        // Without its qualifier, Flink would take a column's name for a table's.
        Sql qualified = scope.resolve(star.expression())
                .filter(field -> !struct.toString().endsWith(")"))
                .map(field -> Sql.of(star, field.operand()))
                .orElse(struct);
        for (String field : row.getFieldNames()) {
            add(
                    star,
                    fieldName(field),
                    scope.identity(star.expression()) + " -> " + field.toUpperCase(Locale.ROOT),
                    expressions.field(star, qualified, Scope.unwrap(star.expression()), field));
        }
    }

    private void expand(AllColumnsContext star) {
        List<Source> sources = scope.sources.stream()
                .filter(source ->
                        star.identifier() == null || source.alias().equalsIgnoreCase(Words.text(star.identifier())))
                .toList();
        if (sources.stream().allMatch(source -> source.relation() == null)
                || sources.stream().anyMatch(source -> source.alias().isEmpty())) {
            String qualifier = star.identifier() == null ? "" : Sql.name(Words.text(star.identifier())) + ".";
            add(star, "", "", Sql.of(star, qualifier + "*"));
            return;
        }
        JoinKey key = scope.joinKey;
        if (star.identifier() == null && key != null && key.synthetic() != null) {
            add(star, key.synthetic(), key.synthetic(), key.value());
        }
        for (Source source : sources) {
            if (source.relation() == null) {
                add(star, "", "", Sql.of(star, Sql.name(source.alias()) + ".*"));
            }
            for (Column column : ordered(source)) {
                boolean shared = sources.stream()
                                .flatMap(other -> other.columns().stream())
                                .filter(other -> other.name().equalsIgnoreCase(column.name()))
                                .count()
                        > 1;
                String qualified = (scope.sources.size() > 1 ? source.alias() + "_" : "") + column.name();
                Scope.Field field = source.field(column.name());
                items.add(new Item(
                        star,
                        shared || dialect.qualifiesJoinColumns() ? qualified : column.name(),
                        qualified,
                        field.identity(),
                        expressions.column(Sql.of(star, field), field)));
            }
        }
    }

    /** In ksqlDB, the columns of a key that PARTITION BY replaces follow the others. */
    private List<Column> ordered(Source source) {
        return source.columns().stream()
                .sorted(Comparator.comparing(column -> dialect.ordersColumnsByRole()
                        && !select.partitions.isEmpty()
                        && column.role() == Column.Role.KEY))
                .toList();
    }

    /** Gives columns of a join that have the same name the prefix of their source. */
    void qualifyDuplicates() {
        List<String> names = names();
        items.replaceAll(
                item -> names.stream().filter(item.name::equalsIgnoreCase).count() > 1
                        ? item.with(item.qualified, item.value)
                        : item);
    }

    void add(ParserRuleContext node, String name, String identity, Sql value) {
        items.add(new Item(node, name, name, identity, value));
    }

    void replace(String name, UnaryOperator<Sql> change) {
        items.replaceAll(item -> item.name.equals(name) ? item.with(name, change.apply(item.value)) : item);
    }

    /** Changes the first column that aggregates, if there is one. */
    void replaceAggregate(UnaryOperator<Sql> change) {
        IntStream.range(0, items.size())
                .filter(i ->
                        items.get(i).node instanceof OneColumnContext column && AggregateRules.hasAggregate(column))
                .findFirst()
                .ifPresent(i -> items.set(i, items.get(i).with(items.get(i).name, change.apply(items.get(i).value))));
    }

    /** Moves some columns to the front and others to the end, each in the given order. */
    void order(List<String> first, List<String> last) {
        items.sort(Comparator.comparingInt(item ->
                first.contains(item.name) ? first.indexOf(item.name) - first.size() : last.indexOf(item.name) + 1));
    }

    boolean hasStar() {
        return select.item().stream().anyMatch(AllColumnsContext.class::isInstance);
    }

    boolean has(String name) {
        return names().stream().anyMatch(name::equalsIgnoreCase);
    }

    /** The name of the first column that is this expression. */
    Optional<String> nameOf(String identity) {
        return items.stream()
                .filter(item -> item.identity.equals(identity))
                .map(Item::name)
                .findFirst();
    }

    /** The identities of the fields from which this column is computed. */
    Stream<String> inputsOf(String name) {
        return items.stream()
                .filter(item -> item.name.equals(name))
                .flatMap(item -> item.node instanceof AllColumnsContext
                        ? Stream.of(item.identity)
                        : scope.fields(item.node).map(Scope.Field::identity));
    }

    long count(List<String> identities) {
        return items.stream().filter(item -> identities.contains(item.identity)).count();
    }

    List<String> names() {
        return items.stream().map(Item::name).toList();
    }

    List<Sql> sql() {
        return items.stream()
                .map(item ->
                        item.name.isEmpty() ? item.value : Sql.of(item.node, item.value, "AS " + Sql.name(item.name)))
                .toList();
    }
}
