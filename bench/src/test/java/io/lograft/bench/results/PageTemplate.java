package io.lograft.bench.results;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Fills the placeholders of a page with results. {@code bench/README.md} describes them. */
@NullMarked
record PageTemplate(Map<String, Run> runs) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\??)([^;{}]+); ([^;{}]+)(?:; (\\w+))?}}");

    /** In a stored run, follows the subject and a colon in the note that its warm-up ended before its rate was steady. */
    private static final String NOT_SETTLED = "not settled";

    String render(String template) {
        return Arrays.stream(template.split("(?m)^(?=## )", -1))
                .map(this::section)
                .collect(Collectors.joining());
    }

    private String section(String template) {
        Set<String> versions = new TreeSet<>();
        Set<String> machines = new TreeSet<>();
        String text = PLACEHOLDER.matcher(template).replaceAll(placeholder -> {
            String quantity = placeholder.group(3);
            List<Run> found = runs.entrySet().stream()
                    .filter(run -> run.getKey().matches(placeholder.group(2)))
                    .map(Map.Entry::getValue)
                    .filter(run -> run.values().keySet().stream().anyMatch(name -> name.matches(quantity)))
                    .toList();
            if (found.isEmpty()) {
                if (placeholder.group(1).isEmpty()) {
                    throw new IllegalArgumentException("no result for " + placeholder.group());
                }
                return "–";
            }
            found.forEach(run -> versions.add(run.version()));
            found.forEach(run -> machines.add(run.machine()));
            return Matcher.quoteReplacement(
                    shown(found, quantity, Objects.requireNonNullElse(placeholder.group(4), "range")));
        });
        String origin = versions.isEmpty()
                ? "This has not been measured yet."
                : "Measured for Lograft " + String.join(" and ", versions) + " (" + String.join("; ", machines) + ").";
        String page = text.replace("{{origin}}", origin);
        if (page.contains("{{")) {
            throw new IllegalArgumentException("malformed placeholder: " + page.substring(page.indexOf("{{")));
        }
        return page;
    }

    private static String shown(List<Run> found, String quantity, String style) {
        List<Value> values = found.stream()
                .flatMap(run -> run.values().entrySet().stream())
                .filter(value -> value.getKey().matches(quantity))
                .map(Map.Entry::getValue)
                .toList();
        double highest = values.stream().mapToDouble(Value::highest).max().orElseThrow();
        return switch (style) {
            case "sum" ->
                Value.format(values.stream().mapToDouble(Value::highest).sum());
            case "max" -> Value.format(highest);
            case "seconds" ->
                Value.format(BigDecimal.valueOf(highest / 1_000)
                        .round(new MathContext(highest < 100_000 ? 2 : 3))
                        .doubleValue());
            case "range" -> only(values, quantity).withRange() + mark(found.get(0), quantity);
            default -> throw new IllegalArgumentException("no style is called '" + style + "'");
        };
    }

    private static Value only(List<Value> values, String quantity) {
        if (values.size() > 1) {
            throw new IllegalArgumentException("several values match '" + quantity + "'; use sum, max or seconds");
        }
        return values.get(0);
    }

    private static String mark(Run run, String quantity) {
        String note = quantity.split(":", 2)[0] + ": " + NOT_SETTLED;
        return run.notes().stream().anyMatch(each -> each.startsWith(note)) ? "†" : "";
    }
}
