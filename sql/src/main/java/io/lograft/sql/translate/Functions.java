package io.lograft.sql.translate;

import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.grammar.DialectParser.CallContext;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Translates calls. A function that has no rule is Flink's. */
public final class Functions {
    private static final Map<String, Rule> RULES = new TreeMap<>();

    /** Flink's, which its list lacks. */
    private static final Set<String> UNLISTED = Set.of("NULLIF", "REGEXP_REPLACE", "CHAR_LENGTH");

    static {
        TextRules.addTo(RULES);
        NumberRules.addTo(RULES);
        TimeRules.addTo(RULES);
        ContainerRules.addTo(RULES);
        AggregateRules.addTo(RULES);
        Rule.put(RULES, "TRANSFORM FILTER REDUCE", new Rule(2, 3, f -> new Lambdas(f).translate()));
        RULES.put("STRUCT", new Rule(0, Rule.MANY, f -> {
            throw new SqlError(
                    f.call, "an empty STRUCT is not supported, and each field needs a name, as in STRUCT(a := 1)");
        }));
        RULES.put("AS_VALUE", new Rule(1, 1, f -> f.sql("(", f.arg(0), ")")));
        RULES.put("COALESCE", new Rule(1, Rule.MANY, Functions::coalesce));
        RULES.put("IFNULL", new Rule(1, 2, Functions::coalesce));
        RULES.put("NULLIF", new Rule(2, 2, f -> f.sql("NULLIF(", f.commonArgs(false), ")")));
    }

    private Functions() {}

    /** The functions that a statement can call, given those that Flink lists. Its list also has the names of its Java API. */
    public static Set<String> names(Collection<String> flinks) {
        Set<String> names = new TreeSet<>(RULES.keySet());
        names.addAll(UNLISTED);
        flinks.stream()
                .filter(name -> !name.matches("[a-z]+[A-Z]\\w*|.*\\$.*"))
                .map(name -> name.toUpperCase(Locale.ROOT))
                .forEach(names::add);
        return names;
    }

    private static Sql coalesce(Invocation f) {
        return f.count() == 1 ? f.sql("(", f.arg(0), ")") : f.sql("COALESCE(", f.commonArgs(false), ")");
    }

    static Sql translate(Invocation f) {
        CallContext call = f.call;
        if (f.name.startsWith(KsqlModule.INTERNAL)) {
            throw new SqlError(call, "the function " + f.name + " is internal; see SHOW FUNCTIONS");
        }
        Rule rule = RULES.get(f.name);
        if (rule != null && (f.count() < rule.argumentsMin() || f.count() > rule.argumentsMax())) {
            throw new SqlError(
                    call,
                    f.name + " takes " + rule.argumentsMin()
                            + (rule.argumentsMax() > rule.argumentsMin() ? " to " + rule.argumentsMax() : "")
                            + " arguments, got " + f.count());
        }
        if (rule != null
                && call.DISTINCT() != null
                && !Set.of("COUNT", "SUM", "AVG", "MIN", "MAX", "COLLECT_LIST").contains(f.name)) {
            throw new SqlError(call, f.name + " does not take DISTINCT; remove it");
        }
        Sql translated = rule == null ? f.unchanged() : rule.translation().apply(f);
        return call.expression() == null && call.over() == null
                ? translated
                : f.sql(
                        translated,
                        call.expression() == null
                                ? Sql.EMPTY
                                : f.sql("FILTER (WHERE", f.expressions.narrowed(call.expression()), ")"),
                        call.over() == null ? Sql.EMPTY : f.expressions.visit(call.over()));
    }
}
