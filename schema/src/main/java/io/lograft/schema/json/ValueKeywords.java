package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.keyword.BaseKeywordValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import io.lograft.schema.model.Limits;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keywords that compare whole values. The validator's own do not count their work, take quadratic time on colliding hashes,
 * and tell 1 from 1.0 within an array or an object.
 */
final class ValueKeywords {
    static final List<Keyword> ALL = List.of(
            new Comparing("enum", listed -> oneOf(listed.valueStream())),
            new Comparing("const", only -> oneOf(Stream.of(only))),
            new Comparing("uniqueItems", wanted -> value -> !wanted.booleanValue() || isUnique(value)));

    private ValueKeywords() {}

    private static Predicate<JsonNode> oneOf(Stream<JsonNode> listed) {
        Set<String> texts = listed.map(Canonical::of).collect(Collectors.toSet());
        boolean containers = texts.stream().anyMatch(text -> text.startsWith("[") || text.startsWith("{"));
        return value -> (containers || !value.isContainerNode()) && texts.contains(counted(value));
    }

    private static boolean isUnique(JsonNode value) {
        Set<String> seen = new HashSet<>();
        return !value.isArray() || value.valueStream().allMatch(element -> seen.add(counted(element)));
    }

    private static String counted(JsonNode value) {
        String text = Canonical.of(value);
        Validation.take(1 + text.length() / 4);
        return text;
    }

    private record Comparing(String name, Function<JsonNode, Predicate<JsonNode>> rule) implements Keyword {
        @Override
        public String getValue() {
            return name;
        }

        @Override
        public KeywordValidator newValidator(
                SchemaLocation location, JsonNode argument, Schema parent, SchemaContext context) {
            Predicate<JsonNode> accepts = rule.apply(argument);
            String shown = Limits.detail(argument.isTextual() ? argument.textValue() : argument.toString());
            return new BaseKeywordValidator(this, argument, location, parent, context) {
                @Override
                public void validate(ExecutionContext execution, JsonNode value, JsonNode root, NodePath at) {
                    if (!accepts.test(value)) {
                        execution.addError(error().instanceNode(value)
                                .instanceLocation(at)
                                .evaluationPath(execution.getEvaluationPath())
                                .locale(execution.getExecutionConfig().getLocale())
                                .arguments(shown)
                                .build());
                    }
                }
            };
        }
    }
}
