package io.lograft.sql.translate;

import io.lograft.sql.function.library.ByteStrings;
import io.lograft.sql.syntax.Sql;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.LogicalTypeFamily;

/** The functions of strings and bytes. */
final class TextRules {
    private TextRules() {}

    static void addTo(Map<String, Rule> rules) {
        Rule.put(
                rules,
                "CHR FIELD SPLIT_TO_MAP MASK MASK_LEFT MASK_RIGHT MASK_KEEP_LEFT MASK_KEEP_RIGHT"
                        + " INT_FROM_BYTES BIGINT_FROM_BYTES DOUBLE_FROM_BYTES URL_ENCODE_PARAM URL_DECODE_PARAM URL_EXTRACT_PROTOCOL URL_EXTRACT_HOST"
                        + " URL_EXTRACT_PORT URL_EXTRACT_PATH URL_EXTRACT_QUERY URL_EXTRACT_FRAGMENT URL_EXTRACT_PARAMETER IS_JSON_STRING JSON_ARRAY_CONTAINS"
                        + " JSON_ARRAY_LENGTH JSON_CONCAT JSON_ITEMS JSON_KEYS JSON_RECORDS TO_JSON_STRING",
                Rule.LIBRARY);
        Rule.put(rules, "TO_BYTES FROM_BYTES", new Rule(2, 2, TextRules::encoded));
        Rule.put(
                rules,
                "TRIM INITCAP ELT",
                Rule.libraryIf(f -> f.dialect.overridesFlinkFunctions()
                        && f.call.argument(0) != null
                        && f.call.argument(0).getChildCount() == 1));
        rules.put("ENCODE", new Rule(2, 3, f -> f.count() == 2 ? f.unchanged() : encoded(f)));
        rules.put("INSTR", Rule.libraryIf(f -> f.dialect.overridesFlinkFunctions() || f.count() > 2));
        rules.put("UUID", Rule.libraryIf(f -> f.count() > 0));
        rules.put("SPLIT", Rule.libraryIf(f -> f.dialect.overridesFlinkFunctions() || isBytes(f)));
        rules.put("UCASE", new Rule(1, 1, f -> f.sql("UPPER(", texts(f), ")")));
        rules.put("LCASE", new Rule(1, 1, f -> f.sql("LOWER(", texts(f), ")")));
        rules.put("LEN", new Rule(1, 1, f -> f.sql("CHAR_LENGTH(", isBytes(f) ? asText(f, f.arg(0)) : f.arg(0), ")")));
        Rule.put(
                rules,
                "SUBSTRING LPAD RPAD",
                new Rule(
                        1,
                        3,
                        f -> alsoOnBytes(
                                f,
                                IntStream.range(0, f.count())
                                        .mapToObj(i -> !f.typing.isNull(f.arg(i))
                                                ? f.arg(i)
                                                : f.sql(
                                                        (i == 1 || (i == 2 && f.name.equals("SUBSTRING")))
                                                                ? "CAST(NULL AS INT)"
                                                                : "CAST(NULL AS STRING)"))
                                        .toList(),
                                f.name + "(")));
        Rule.put(rules, "REPLACE REGEXP_REPLACE", new Rule(3, 3, f -> f.sql(f.name + "(", texts(f), ")")));
        rules.put("CONCAT", new Rule(1, Rule.MANY, f -> concat(f, "CONCAT_WS('',")));
        rules.put("CONCAT_WS", new Rule(2, Rule.MANY, f -> concat(f, "CONCAT_WS(")));
        rules.put("EXTRACTJSONFIELD", new Rule(2, 2, f -> {
            f.checkLiteral(1, TextRules::requireQuotedBlanks);
            return f.sql("COALESCE(JSON_VALUE(", f.args(), "), JSON_QUERY(", f.args(), "))");
        }));
        Rule.put(rules, "REGEXP_EXTRACT REGEXP_EXTRACT_ALL", new Rule(2, 3, TextRules::regexpExtract));
        rules.put("REGEXP_SPLIT_TO_ARRAY", new Rule(2, 2, f -> {
            f.checkLiteral(1, Pattern::compile);
            return f.library();
        }));
    }

    private static Sql encoded(Invocation f) {
        IntStream.range(1, f.count()).forEach(i -> f.checkLiteral(i, encoding -> ByteStrings.toBytes("", encoding)));
        return f.library();
    }

    private static boolean isBytes(Invocation f) {
        return f.args().stream()
                .filter(value -> !f.typing.isNull(value))
                .limit(1)
                .anyMatch(value -> f.typing.is(value, LogicalTypeFamily.BINARY_STRING));
    }

    /** With one character for each byte. */
    private static Sql asText(Invocation f, Sql bytes) {
        return f.library("FROM_BYTES", List.of(bytes, f.sql("'latin1'")));
    }

    private static Sql alsoOnBytes(Invocation f, List<Sql> arguments, String opening) {
        if (!isBytes(f)) {
            return f.sql(opening, arguments, ")");
        }
        List<Sql> texts = arguments.stream()
                .map(value -> f.typing.is(value, LogicalTypeFamily.BINARY_STRING) ? asText(f, value) : value)
                .toList();
        return f.library("TO_BYTES", List.of(f.sql(opening, texts, ")"), f.sql("'latin1'")));
    }

    /** NULL is left out, where Flink's CONCAT would give NULL. */
    private static Sql concat(Invocation f, String opening) {
        return alsoOnBytes(f, texts(f), opening);
    }

    /** Flink does not infer the type of a NULL. */
    private static List<Sql> texts(Invocation f) {
        return f.args().stream()
                .map(part -> f.typing.isNull(part) ? f.sql("CAST(NULL AS STRING)") : part)
                .toList();
    }

    private static Sql regexpExtract(Invocation f) {
        // KSQL takes the pattern first, and Flink second.
        if (f.text(1).isPresent() && f.text(0).isEmpty()) {
            // The plans of 0.2.0 take the literal for the pattern.
            if (!f.expressions.context.exact && !f.dialect.overridesFlinkFunctions()) {
                return f.unchanged();
            }
            f.expressions.context.notices.add(
                    f.name
                            + " takes the pattern first, and the text second; swap the arguments if the literal is the pattern");
        }
        return f.sql(f.name + "(", List.of(f.arg(1), f.arg(0), f.argOr(2, "0")), ")");
    }

    /** Flink gives NULL for a path that it cannot parse. */
    private static String requireQuotedBlanks(String path) {
        if (path.strip().replaceAll("\\[[^\\]]*+]", "").matches("[^.]*+\\.[^ ]*+ .*")) {
            throw new IllegalArgumentException("a name with a space needs brackets, as in $[\"first name\"]");
        }
        return path;
    }
}
