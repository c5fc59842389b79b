package io.lograft.sql.translate;

import io.lograft.sql.engine.FlinkErrors;
import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
import org.apache.flink.table.operations.QueryOperation;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.NullType;
import org.apache.flink.table.types.logical.VarCharType;
import org.jspecify.annotations.Nullable;

/**
 * The types of translated expressions. Those of columns and literals are evident. For any other, Flink validates the expression with a
 * typed NULL in the place of each column.
 */
final class Typing {
    /** The queries of the WITH clauses around the current expression. */
    final List<Sql> namedQueries = new ArrayList<>();

    private final Supplier<TableEnvironmentInternal> opener;
    private final IdentityHashMap<Sql, Facts> facts = new IdentityHashMap<>();
    private final IdentityHashMap<Sql, Optional<LogicalType>> asked = new IdentityHashMap<>();
    private @Nullable TableEnvironmentInternal flink;

    /**
     * @param usual see {@link Column#usual}
     * @param text the value of a string literal
     */
    private record Facts(
            LogicalType type,
            @Nullable LogicalType usual,
            @Nullable String text) {}

    Typing(Supplier<TableEnvironmentInternal> opener) {
        this.opener = opener;
    }

    Sql known(Sql sql, LogicalType type) {
        return known(sql, type, null);
    }

    Sql known(Sql sql, LogicalType type, @Nullable LogicalType usual) {
        facts.put(sql, new Facts(type, type.equals(usual) ? null : usual, null));
        return sql;
    }

    Sql string(Sql literal, String text) {
        facts.put(literal, new Facts(VarCharType.STRING_TYPE, null, text));
        return literal;
    }

    /** Notes that two expressions have the same value. */
    Sql like(Sql sql, Sql model) {
        Optional.ofNullable(facts.get(model)).ifPresent(found -> facts.put(sql, found));
        return sql;
    }

    /** Notes that an expression is a part of another's value, if that one's type is evident. */
    Sql part(Sql sql, Sql whole, Function<LogicalType, Optional<LogicalType>> select) {
        return evident(whole)
                .flatMap(select)
                .map(type -> known(sql, type, usual(whole).flatMap(select).orElse(null)))
                .orElse(sql);
    }

    Optional<String> text(Sql literal) {
        return Optional.ofNullable(facts.get(literal)).map(Facts::text);
    }

    Optional<LogicalType> usual(Sql sql) {
        return Optional.ofNullable(facts.get(sql)).map(Facts::usual);
    }

    Optional<LogicalType> evident(Sql sql) {
        return Optional.ofNullable(facts.get(sql)).map(Facts::type);
    }

    boolean isNull(Sql sql) {
        return evident(sql).filter(NullType.class::isInstance).isPresent();
    }

    /** Empty if the expression is invalid, or uses a column whose type Flink could not determine. */
    Optional<LogicalType> of(Sql sql) {
        return evident(sql)
                .or(() -> asked.computeIfAbsent(sql, unused -> {
                    try {
                        return Optional.of(typeFromFlink(probe(sql)));
                    } catch (RuntimeException | AssertionError invalid) {
                        // The statement's own validation reports it, with its position.
                        return Optional.empty();
                    }
                }));
    }

    boolean is(Sql sql, LogicalTypeFamily family) {
        return of(sql).filter(type -> type.is(family)).isPresent();
    }

    /** Throws {@code SqlError} with Flink's reason if there is none. */
    LogicalType require(Sql sql, ParserRuleContext node) {
        try {
            return evident(sql).orElseGet(() -> typeFromFlink(probe(sql)));
        } catch (RuntimeException | AssertionError invalid) {
            throw new SqlError(
                    node,
                    String.valueOf(FlinkErrors.translate(Sql.EMPTY, invalid).getMessage()));
        }
    }

    /** The columns of an item of FROM, as a struct. Empty if it is invalid. */
    Optional<LogicalType> columns(Sql source) {
        // The second form is for one that uses the columns of other sources.
        return Stream.of(source.toString(), withNulls(source))
                .distinct()
                .flatMap(text -> {
                    try {
                        return Stream.of(row(withNamedQueries("SELECT * FROM " + text)));
                    } catch (RuntimeException | AssertionError invalid) {
                        return Stream.empty();
                    }
                })
                .findFirst();
    }

    private String probe(Sql sql) {
        String text = withNulls(sql);
        return text.toUpperCase(Locale.ROOT).contains("SELECT") ? withNamedQueries("SELECT " + text) : "SELECT " + text;
    }

    private static String withNulls(Sql sql) {
        return sql.replacing(operand -> "(CAST(NULL AS " + operand.type() + "))");
    }

    private String withNamedQueries(String query) {
        return namedQueries.isEmpty()
                ? query
                : namedQueries.stream().map(Sql::toString).collect(Collectors.joining(", ", "WITH ", " " + query));
    }

    private LogicalType typeFromFlink(String probe) {
        return row(probe).getChildren().get(0);
    }

    private LogicalType row(String probe) {
        if (flink == null) {
            flink = opener.get();
        }
        QueryOperation query = (QueryOperation) flink.getParser().parse(probe).get(0);
        return Types.loose(query.getResolvedSchema().toSourceRowDataType().getLogicalType());
    }

    /** A value that inference has widened to STRING, as the type that it usually has. Any other value stays as it is. */
    Sql narrow(ParserRuleContext node, Sql value) {
        return usual(value)
                .filter(usual -> evident(value).filter(Types::isString).isPresent())
                .map(usual -> typed(node, "NARROW", usual, List.of(value)))
                .orElse(value);
    }

    /** A call of a library function that is given its result's type. */
    Sql typed(ParserRuleContext node, String function, LogicalType result, List<Sql> arguments) {
        return known(
                Sql.of(node, KsqlModule.INTERNAL + function + "(" + literal(result) + ",", arguments, ")"), result);
    }

    static String literal(LogicalType type) {
        return Sql.string(type.asSerializableString());
    }
}
