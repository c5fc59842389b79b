package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares the keywords that bound numbers, lengths and counts. */
final class Scalars {
    /** A lower bound; an upper one is negated. */
    private record Bound(BigDecimal value, boolean exclusive) {
        boolean implies(Bound other) {
            int order = value.compareTo(other.value);
            return order > 0 || (order == 0 && (exclusive || !other.exclusive));
        }
    }

    private Scalars() {}

    /** The reader's keywords that not all values of the shape satisfy. */
    static List<String> narrowed(Node reader, Shape writer, Lookups lookups) {
        List<String> keywords = switch (writer.kind()) {
            case INTEGER, FRACTION -> List.of("minimum", "maximum", "multipleOf");
            case STRING -> List.of("minLength", "maxLength", "pattern");
            case ARRAY -> List.of("minItems", "maxItems", "uniqueItems");
            case OBJECT -> List.of("minProperties", "maxProperties");
            case NULL, BOOLEAN -> List.of();
        };
        return keywords.stream()
                .filter(keyword -> reader.has(keyword) || reader.has(exclusive(keyword)))
                .filter(keyword -> !holds(keyword, reader, writer, lookups))
                .toList();
    }

    private static boolean holds(String keyword, Node reader, Shape writer, Lookups lookups) {
        JsonNode wanted = reader.get(keyword);
        Stream<JsonNode> given = writer.having(keyword).stream().map(schema -> schema.get(keyword));
        return switch (keyword) {
            case "pattern" ->
                !wanted.isTextual()
                        || given.anyMatch(wanted::equals)
                        || writer.value()
                                .filter(value -> lookups.matches(reader, wanted.asText(), value.asText()))
                                .isPresent();
            case "uniqueItems" -> !wanted.booleanValue() || given.anyMatch(JsonNode::booleanValue);
            case "multipleOf" ->
                decimal(wanted).signum() == 0
                        || Stream.of(
                                        given,
                                        writer.value().stream(),
                                        Stream.<JsonNode>of(IntNode.valueOf(1))
                                                .filter(one -> writer.kind() == Kind.INTEGER))
                                .flatMap(Function.identity())
                                .anyMatch(factor -> factor.isNumber()
                                        && decimal(factor)
                                                        .remainder(decimal(wanted))
                                                        .signum()
                                                == 0);
            default ->
                bounds(reader, keyword)
                        .allMatch(bound -> bounds(writer, keyword).anyMatch(own -> own.implies(bound)));
        };
    }

    /** Whether the schema's bounds exclude all values of the shape. */
    static boolean excludes(Node schema, Shape shape) {
        String suffix = switch (shape.kind()) {
            case INTEGER, FRACTION -> "imum";
            case STRING -> "Length";
            case ARRAY -> "Items";
            case OBJECT, NULL, BOOLEAN -> "";
        };
        return !suffix.isEmpty()
                && (excludes(schema, "min" + suffix, shape, "max" + suffix)
                        || excludes(schema, "max" + suffix, shape, "min" + suffix));
    }

    private static boolean excludes(Node schema, String keyword, Shape shape, String opposite) {
        return bounds(schema, keyword)
                .anyMatch(bound -> bounds(shape, opposite)
                        .anyMatch(own -> own.implies(new Bound(bound.value.negate(), !bound.exclusive))));
    }

    private static Stream<Bound> bounds(Shape shape, String keyword) {
        Stream<BigDecimal> known = shape.value().stream().map(Scalars::measure);
        if (keyword.startsWith("min") && !keyword.equals("minimum")) {
            known = Stream.concat(
                    known,
                    Stream.of(BigDecimal.valueOf(
                            keyword.equals("minProperties") ? shape.required().size() : 0)));
        }
        return Stream.concat(
                known.map(value -> bound(keyword, value, false)),
                shape.all().flatMap(schema -> bounds(schema, keyword)));
    }

    private static BigDecimal measure(JsonNode value) {
        if (value.isNumber()) {
            return decimal(value);
        }
        return BigDecimal.valueOf(
                value.isTextual() ? value.asText().codePoints().count() : value.size());
    }

    private static Stream<Bound> bounds(Node schema, String keyword) {
        JsonNode plain = schema.get(keyword);
        // Draft 4 has a flag where later drafts have a second number.
        JsonNode exclusive = schema.get(exclusive(keyword));
        return Stream.concat(
                Stream.of(plain)
                        .filter(JsonNode::isNumber)
                        .map(number -> bound(keyword, decimal(number), exclusive.booleanValue())),
                Stream.of(exclusive).filter(JsonNode::isNumber).map(number -> bound(keyword, decimal(number), true)));
    }

    /** Names no keyword unless this one bounds numbers. */
    private static String exclusive(String keyword) {
        return switch (keyword) {
            case "minimum" -> "exclusiveMinimum";
            case "maximum" -> "exclusiveMaximum";
            default -> "";
        };
    }

    private static Bound bound(String keyword, BigDecimal value, boolean exclusive) {
        return new Bound(keyword.startsWith("max") ? value.negate() : value, exclusive);
    }

    /** Zero for what is no number. */
    static BigDecimal decimal(JsonNode number) {
        return number.isDouble() && Double.isInfinite(number.doubleValue())
                ? BigDecimal.valueOf(Math.copySign(Double.MAX_VALUE, number.doubleValue()))
                : number.decimalValue();
    }
}
