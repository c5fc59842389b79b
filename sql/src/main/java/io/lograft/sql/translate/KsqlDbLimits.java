package io.lograft.sql.translate;

import io.lograft.sql.grammar.DialectParser.CallContext;
import io.lograft.sql.grammar.DialectParser.ComparisonContext;
import io.lograft.sql.grammar.DialectParser.ExpressionContext;
import io.lograft.sql.grammar.DialectParser.JoinContext;
import io.lograft.sql.grammar.DialectParser.ReferenceContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.Scope.Field;
import io.lograft.sql.translate.Scope.Source;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;

/** What ksqlDB refuses in a persistent query. With its semantics this is refused too, so that a script that runs here also runs there. */
public final class KsqlDbLimits {
    private static final Set<String> WITH_STRUCT_STATE = Set.of("AVG", "CORRELATION", "STDDEV_SAMP", "STDDEV_SAMPLE");

    private final SelectContext select;
    private final Expressions expressions;
    private final SelectList list;

    KsqlDbLimits(SelectContext select, Expressions expressions, SelectList list) {
        this.select = select;
        this.expressions = expressions;
        this.list = list;
    }

    /** The error for a statement that only the standard semantics accept. */
    public static SqlError refusal(ParserRuleContext node, String feature) {
        return new SqlError(
                node,
                feature + " is not supported with ksqlDB's semantics; SET 'sql.semantics' = 'standard' allows it");
    }

    /** The same entries in another order would be another key. */
    public static void requireKeyType(ParserRuleContext node, LogicalType type) {
        refuseIf(LogicalTypeChecks.hasNested(type, part -> part.is(LogicalTypeRoot.MAP)), node, "a key with a MAP");
    }

    private static void refuseIf(boolean refused, ParserRuleContext node, String feature) {
        if (refused) {
            throw refusal(node, feature);
        }
    }

    /** Call it before columns are added to the select list. */
    void check(boolean aggregates) {
        Scope scope = expressions.scope;
        List<Relation> relations = scope.sources.stream()
                .map(Source::relation)
                .filter(Objects::nonNull)
                .toList();
        if (relations.isEmpty() || relations.size() < scope.sources.size()) {
            return;
        }
        refuseIf(
                relations.stream().map(Relation::name).distinct().count() < relations.size(),
                select,
                "a join of a source with itself");
        refuseIf(
                relations.stream().anyMatch(source -> source.table() && source.windowed()) && relations.size() == 1,
                select,
                "a persistent query on a windowed table");
        refuseIf(aggregates && select.groups.isEmpty(), select, "an aggregation without GROUP BY");
        for (Relation source : relations) {
            boolean declared = source.kind() != Relation.Kind.TOPIC;
            refuseIf(
                    declared && source.value().format() == Format.KAFKA && (aggregates || relations.size() > 1),
                    select,
                    "a join or an aggregation of the value format KAFKA");
        }
        refuseIf(
                relations.get(0).value().format() == Format.DELIMITED && calls(select, WITH_STRUCT_STATE),
                select,
                "an average, deviation or correlation of the format DELIMITED");
        for (int i = 0; i < select.join().size(); i++) {
            checkJoin(i);
        }
        checkNames(relations.get(0).windowed());
    }

    private static boolean calls(ParseTree node, Set<String> functions) {
        return Trees.all(node)
                .anyMatch(
                        part -> part instanceof CallContext call && functions.contains(Words.upper(call.identifier())));
    }

    private void checkJoin(int index) {
        Scope scope = expressions.scope;
        JoinContext join = select.join(index);
        Source first = scope.sources.get(0);
        Source joined = scope.sources.get(index + 1);
        if (join.expression() == null) {
            return;
        }
        refuseIf(From.conjuncts(join.expression()).count() > 1, join, "a join on several conditions");
        refuseIf(
                first.isWindowed() != joined.isWindowed(),
                join,
                "a join of a windowed source with one that has no windows");
        for (ComparisonContext equality : From.equalities(join.expression()).toList()) {
            List<LogicalType> types = equality.value().stream()
                    .flatMap(side -> expressions.context.typing.of(expressions.visit(side)).stream())
                    .toList();
            types.forEach(type -> requireKeyType(equality, type));
            refuseIf(
                    types.stream().map(LogicalType::getTypeRoot).distinct().count() > 1,
                    equality,
                    "a join on values of different types");
            boolean onKeys = equality.value().stream()
                    .allMatch(side -> scope.resolve(side)
                            .flatMap(Field::column)
                            .filter(column -> column.role() == Column.Role.KEY)
                            .isPresent());
            refuseIf(
                    first.isWindowed() && !onKeys,
                    equality,
                    "a join of windowed sources on other columns than their keys");
            refuseIf(first.isTable() && index > 0 && !onKeys, equality, "a join on a foreign key after another join");
        }
    }

    private void checkNames(boolean windowed) {
        Scope scope = expressions.scope;
        for (String name : list.names()) {
            boolean reserved = name.matches("(?i)ROWTIME|ROWPARTITION|ROWOFFSET")
                    || (windowed && Relation.isWindowBound(name) && !list.hasStar());
            refuseIf(reserved, select, "a column with the reserved name " + name);
        }
        for (ExpressionContext key : select.partitions) {
            refuseIf(
                    Scope.unwrap(key) instanceof ReferenceContext
                            && scope.resolve(key).isEmpty()
                            && list.has(key.getText()),
                    key,
                    "PARTITION BY an alias of the select list");
        }
        Stream<String> joined = select.partitions.isEmpty()
                        && select.groups.isEmpty()
                        && !select.join().isEmpty()
                ? (scope.joinKey == null ? scope.sources.get(0).keys() : scope.joinKey.columns())
                        .stream().map(Field::identity)
                : Stream.empty();
        Stream.concat(
                        Stream.concat(select.partitions.stream(), select.groups.stream())
                                .map(scope::identity),
                        joined)
                .forEach(key -> refuseIf(
                        list.count(List.of(key)) > 1, select, "selecting a key column twice, without AS_VALUE,"));
    }
}
