package io.lograft.sql.translate;

import java.util.List;
import java.util.Random;

/** Valid expressions over the columns of {@link ExpressionsTest}, whose numbers stay small. */
record RandomExpressions(Random random) {
    String any(int depth) {
        return switch (random.nextInt(4)) {
            case 0 -> number(depth);
            case 1 -> condition(depth);
            case 2 -> text(depth);
            default -> "CAST(" + time(depth) + " AS " + pick("DATE", "TIME", "STRING") + ")";
        };
    }

    private String number(int depth) {
        if (depth == 0) {
            return pick("i", "n", "a[1]", "b[-1]", "m['x']", "range2->hi", "10", "10.1", "2E0");
        }
        String inner = number(depth - 1);
        return switch (random.nextInt(6)) {
            case 0 -> "(" + inner + pick(" + ", " - ", " * ", " / ") + number(depth - 1) + ")";
            case 1 -> "CAST(" + inner + " AS " + pick("INT", "BIGINT", "DOUBLE", "DECIMAL(9, 1)") + ")";
            case 2 -> "CASE WHEN " + condition(depth - 1) + " THEN " + inner + " ELSE " + number(0) + " END";
            case 3 -> pick("GREATEST(", "LEAST(", "COALESCE(") + inner + ", " + number(0) + ")";
            case 4 -> "REDUCE(a, 0, (t, x) => t + x * i)";
            default -> "LEN(" + text(depth - 1) + ")";
        };
    }

    private String condition(int depth) {
        int below = Math.max(0, depth - 1);
        return switch (random.nextInt(4)) {
            case 0 -> "(" + number(below) + pick(" IN (", " NOT IN (") + "10.1, " + number(0) + "))";
            case 1 -> "(" + number(below) + pick(" < ", " = ", " <> ") + number(below) + ")";
            case 2 -> "(" + pick("a IN (b)", "m = MAP('x' := 1)", "a = b") + ")";
            default -> "(" + time(below) + " < '1970-01-01T00:00:00.005')";
        };
    }

    private String text(int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(3)) {
            case 0 -> pick("CAST(range2 AS STRING)", "FROM_BYTES(SUBSTRING(raw3, 2), 'utf8')", "'a'");
            case 1 -> "(" + text(depth - 1) + " + " + text(depth - 1) + ")";
            default -> "CAST(" + condition(depth - 1) + " AS STRING)";
        };
    }

    private String time(int depth) {
        return depth == 0 ? "early" : "FROM_UNIXTIME(-CAST(" + number(depth - 1) + " AS BIGINT))";
    }

    private String pick(String... choices) {
        return List.of(choices).get(random.nextInt(choices.length));
    }
}
