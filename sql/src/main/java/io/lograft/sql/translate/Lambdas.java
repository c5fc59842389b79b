package io.lograft.sql.translate;

import io.lograft.sql.function.Lambda;
import io.lograft.sql.grammar.DialectParser.LambdaContext;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.antlr.v4.runtime.tree.ParseTree;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.utils.LogicalTypeMerging;

/** Translates TRANSFORM, FILTER and REDUCE to a call of {@link Lambda}, because Flink SQL has no lambdas. */
record Lambdas(Invocation f) {
    /** Each level doubles the quotes of the levels within it. */
    private static final int NESTING_MAX = 6;

    /** A translated body, and its own parameters. */
    private record Body(Sql sql, List<Sql.Operand> parameters, LogicalType type) {}

    Sql translate() {
        Lambda.Kind kind = Lambda.Kind.valueOf(f.name);
        LogicalType collection = f.type(0);
        if (!collection.isAnyOf(LogicalTypeRoot.ARRAY, LogicalTypeRoot.MAP)) {
            throw new SqlError(f.call, f.name + " takes an ARRAY or a MAP, got " + Types.shown(collection));
        }
        List<LogicalType> parameters = new ArrayList<>(collection.getChildren());
        int count = kind == Lambda.Kind.REDUCE ? 3 : kind == Lambda.Kind.FILTER ? 2 : 1 + parameters.size();
        if (f.count() != count) {
            throw new SqlError(
                    f.call,
                    f.name + " of " + Types.shown(collection) + " takes " + count + " arguments, got " + f.count());
        }
        if (kind == Lambda.Kind.REDUCE) {
            return reduce(parameters);
        }
        List<Body> bodies =
                IntStream.range(1, count).mapToObj(i -> body(i, parameters)).toList();
        if (kind == Lambda.Kind.FILTER) {
            if (!bodies.get(0).type.is(LogicalTypeRoot.BOOLEAN)) {
                throw new SqlError(
                        f.call.argument(1), "FILTER needs a condition, got " + Types.shown(bodies.get(0).type));
            }
            return call(collection, bodies, List.of(f.arg(0)));
        }
        return call(
                bodies.size() == 1
                        ? new ArrayType(bodies.get(0).type)
                        : new MapType(bodies.get(0).type, bodies.get(1).type),
                bodies,
                List.of(f.arg(0)));
    }

    /** The state gets the body's type if that is wider, so that a sum of doubles can start with 0. */
    private Sql reduce(List<LogicalType> parameters) {
        parameters.add(0, f.type(1));
        Body body = body(2, parameters);
        LogicalType state = LogicalTypeMerging.findCommonType(List.of(f.type(1), body.type))
                .map(Types::loose)
                .orElseThrow(() -> new SqlError(
                        f.call.argument(2),
                        "the lambda must give the state's type, " + Types.shown(f.type(1)) + "; use CAST"));
        if (state instanceof DecimalType decimal) {
            state = new DecimalType(DecimalType.MAX_PRECISION - 1, decimal.getScale());
        }
        parameters.set(0, state);
        body = body(2, parameters);
        return call(
                state,
                List.of(new Body(body.sql, body.parameters, state)),
                List.of(f.arg(0), f.sql("CAST(", f.arg(1), "AS " + state.asSerializableString() + ")")));
    }

    private Body body(int index, List<LogicalType> types) {
        if (!(f.call.argument(index) instanceof LambdaContext lambda)) {
            throw new SqlError(f.call.argument(index), "expected a lambda, such as x => x + 1");
        }
        List<String> names = (lambda.columnList() == null
                        ? List.of(lambda.identifier())
                        : lambda.columnList().identifier())
                .stream().map(Words::upper).toList();
        if (names.size() != types.size() || Set.copyOf(names).size() != names.size()) {
            throw new SqlError(
                    lambda,
                    "this lambda needs " + types.size() + " different parameters, got " + String.join(", ", names));
        }
        if (AggregateRules.hasAggregate(lambda) || nesting(lambda) > NESTING_MAX) {
            throw new SqlError(lambda, "a lambda cannot aggregate, or be nested more than " + NESTING_MAX + " deep");
        }
        Map<String, Sql> visible = f.expressions.parameters;
        Map<String, Sql> outer = new HashMap<>(visible);
        List<Sql.Operand> parameters = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            parameters.add(new Sql.Operand(
                    "LOGRAFT_PARAMETER_" + nesting(lambda) + "_" + i,
                    types.get(i).asSerializableString()));
            visible.put(names.get(i), f.typing.known(f.sql(parameters.get(i)), types.get(i)));
        }
        Sql sql = f.expressions.visit(lambda.expression());
        visible.clear();
        visible.putAll(outer);
        if (f.typing.isNull(sql)) {
            throw new SqlError(lambda, "this lambda's result has no type; use CAST(NULL AS ...)");
        }
        // Flink checks the body only when it generates code, so it is asked although the type may be evident.
        return new Body(sql, parameters, f.typing.require(f.sql(sql), lambda.expression()));
    }

    private static int nesting(ParseTree node) {
        return node == null ? 0 : nesting(node.getParent()) + (node instanceof LambdaContext ? 1 : 0);
    }

    private Sql call(LogicalType result, List<Body> bodies, List<Sql> values) {
        List<Sql.Operand> captured = bodies.stream()
                .flatMap(body -> body.sql.operands().stream().filter(operand -> !body.parameters.contains(operand)))
                .distinct()
                .toList();
        List<Sql> arguments = new ArrayList<>(List.of(f.sql(Sql.string(f.name)), f.sql(Typing.literal(result))));
        for (Body body : List.of(bodies.get(0), bodies.get(bodies.size() - 1))) {
            List<Sql.Operand> operands =
                    Stream.concat(body.parameters.stream(), captured.stream()).toList();
            boolean repeated = arguments.size() == 3 && bodies.size() == 1;
            arguments.add(f.sql(Sql.string(
                    repeated
                            ? ""
                            : "CAST(" + body.sql.replacing(operand -> "p" + operands.indexOf(operand)) + " AS "
                                    + body.type.asSerializableString() + ")")));
        }
        arguments.addAll(values);
        captured.forEach(operand -> arguments.add(f.sql(operand)));
        return f.typing.known(f.library("LAMBDA", arguments), result);
    }
}
