package io.lograft.sql.translate;

import io.lograft.sql.syntax.Sql;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** How a function with KSQL's meaning is written in Flink SQL. */
record Rule(int argumentsMin, int argumentsMax, Function<Invocation, Sql> translation) {
    static final int MANY = 1_000;

    /** The library's function, which checks its arguments itself. */
    static final Rule LIBRARY = new Rule(1, MANY, Invocation::library);

    /** For a name that Flink has too: the library's function if the test passes, and Flink's otherwise. */
    static Rule libraryIf(Predicate<Invocation> test) {
        return new Rule(0, MANY, f -> test.test(f) ? f.library() : f.unchanged());
    }

    static void put(Map<String, Rule> rules, String names, Rule rule) {
        Stream.of(names.split(" ", -1)).forEach(name -> rules.put(name, rule));
    }
}
