package io.lograft.sql.translate;

import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.grammar.DialectParser.CallContext;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.time.DateTimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;

/** One call of a function, while a {@link Rule} translates it. */
final class Invocation {
    /** The functions that take text, or pass any value on. Others need the type that a widened column usually has. */
    private static final Pattern TAKES_TEXT = Pattern.compile(
            "COUNT.*|COLLECT.*|.*_BY_OFFSET|.*_VALUE|HISTOGRAM|LISTAGG|ARRAY_AGG|CONCAT.*|[UL]CASE|UPPER|LOWER|LEN|CHAR.*_LENGTH"
                    + "|SUBSTR.*|[LR]?TRIM|[LR]PAD|LEFT|RIGHT|SPLIT.*|REPLACE|REGEXP.*|INSTR|MASK.*|MD5|SHA.*|.*JSON.*|COALESCE|IF|IFNULL|NULLIF|LAG|LEAD");

    private static final Pattern COUNTS_SECOND = Pattern.compile("SUBSTR.*|[LR]PAD|LEFT|RIGHT|MASK_.*");

    final CallContext call;
    final Expressions expressions;
    final Typing typing;
    final Dialect dialect;
    final String name;
    private final Map<Integer, Sql> arguments = new HashMap<>();

    Invocation(CallContext call, Expressions expressions) {
        this.call = call;
        this.expressions = expressions;
        typing = expressions.context.typing;
        dialect = expressions.context.dialect;
        name = Words.upper(call.identifier());
    }

    int count() {
        return call.argument().size();
    }

    Sql arg(int index) {
        return arguments.computeIfAbsent(
                index,
                unused -> TAKES_TEXT.matcher(name).matches()
                                && !(index == 1 && COUNTS_SECOND.matcher(name).matches())
                        ? expressions.visit(call.argument(index))
                        : expressions.narrowed(call.argument(index)));
    }

    Sql argOr(int index, String absent) {
        return index < count() ? arg(index) : sql(absent);
    }

    List<Sql> args() {
        return args(0);
    }

    List<Sql> args(int from) {
        return IntStream.range(from, count()).mapToObj(this::arg).toList();
    }

    List<Sql> commonArgs(boolean parsesLiterals) {
        return new Coercion(expressions.context).common(call, args(), parsesLiterals);
    }

    LogicalType type(int index) {
        return typing.require(arg(index), call.argument(index));
    }

    boolean is(int index, LogicalTypeFamily family) {
        return index < count() && typing.is(arg(index), family);
    }

    /** The argument, if it is a string literal. */
    Optional<String> text(int index) {
        return index < count() ? typing.text(arg(index)) : Optional.empty();
    }

    /** A bad pattern or zone would otherwise give NULL for every row. */
    void checkLiteral(int index, Function<String, ?> parser) {
        try {
            var unused = text(index).map(parser);
        } catch (IllegalArgumentException | DateTimeException malformed) {
            throw new SqlError(call.argument(index), String.valueOf(malformed.getMessage()));
        }
    }

    String quantifier() {
        return call.DISTINCT() == null ? "" : "DISTINCT ";
    }

    Sql sql(Object... parts) {
        return Sql.of(call, parts);
    }

    /** Flink's function of this name. */
    Sql unchanged() {
        boolean star = call.children.stream().anyMatch(child -> child.getText().equals("*"));
        return sql(
                (call.identifier().QUOTED() == null ? name : Sql.name(name)) + "(" + quantifier() + (star ? "*" : ""),
                args(),
                ")");
    }

    /** The library's function of this name. */
    Sql library() {
        return library(name, args());
    }

    Sql library(String function, List<Sql> values) {
        return sql(KsqlModule.INTERNAL + function + "(", values, ")");
    }
}
