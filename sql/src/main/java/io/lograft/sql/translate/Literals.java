package io.lograft.sql.translate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.lograft.sql.grammar.DialectParser.CollectionContext;
import io.lograft.sql.grammar.DialectParser.ExpressionContext;
import io.lograft.sql.grammar.DialectParser.LiteralContext;
import io.lograft.sql.grammar.DialectParser.MapContext;
import io.lograft.sql.grammar.DialectParser.StructContext;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.tree.ParseTree;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.NullType;

/** Evaluates literals, and arrays, maps and structs of them, without a job. */
public final class Literals {
    private Literals() {}

    /** Empty for any other expression. */
    public static Optional<JsonNode> json(ParseTree expression) {
        ParseTree node = Scope.unwrap(expression);
        if (node instanceof LiteralContext literal) {
            return Optional.of(scalar(literal));
        }
        if (node instanceof CollectionContext array && array.ARRAY() != null) {
            return all(array.expression())
                    .map(values -> JsonNodeFactory.instance.arrayNode().addAll(values));
        }
        if (node instanceof StructContext struct) {
            return all(struct.expression()).map(values -> {
                ObjectNode object = JsonNodeFactory.instance.objectNode();
                IntStream.range(0, values.size())
                        .forEach(i -> object.set(Words.text(struct.identifier(i)), values.get(i)));
                return object;
            });
        }
        if (node instanceof MapContext map) {
            return all(map.expression()).map(values -> {
                ObjectNode object = JsonNodeFactory.instance.objectNode();
                IntStream.range(0, values.size() / 2)
                        .forEach(i -> object.set(values.get(2 * i).asText(), values.get(2 * i + 1)));
                return object;
            });
        }
        return Optional.empty();
    }

    private static Optional<List<JsonNode>> all(List<ExpressionContext> expressions) {
        List<JsonNode> values = expressions.stream()
                .flatMap(expression -> json(expression).stream())
                .toList();
        return values.size() == expressions.size() ? Optional.of(values) : Optional.empty();
    }

    /** The type of any literal but a string. */
    static LogicalType type(LiteralContext literal) {
        if (!(scalar(literal) instanceof DecimalNode number)) {
            return literal.NULL() == null ? new BooleanType() : new NullType();
        }
        return literal.getText().matches(".*[eE].*") ? new DoubleType() : type(number.decimalValue());
    }

    static LogicalType type(BigDecimal value) {
        int digits = Math.max(value.precision(), value.scale());
        if (value.scale() < 0 || digits > DecimalType.MAX_PRECISION) {
            return new DoubleType();
        }
        int bits = value.scale() > 0 ? Long.SIZE : value.unscaledValue().bitLength();
        return bits < Integer.SIZE
                ? new IntType()
                : bits < Long.SIZE ? new BigIntType() : new DecimalType(digits, value.scale());
    }

    private static JsonNode scalar(LiteralContext literal) {
        if (literal.STRING() != null) {
            return TextNode.valueOf(Words.text(literal));
        }
        if (literal.NUMBER() == null) {
            return literal.NULL() == null ? BooleanNode.valueOf(literal.TRUE() != null) : NullNode.getInstance();
        }
        try {
            return DecimalNode.valueOf(new BigDecimal(literal.getText()));
        } catch (NumberFormatException exponent) {
            throw new SqlError(literal, "this number is out of range");
        }
    }
}
