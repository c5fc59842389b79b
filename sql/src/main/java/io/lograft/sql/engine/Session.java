package io.lograft.sql.engine;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lograft.base.text.Values;
import io.lograft.sql.catalog.TopicCatalog;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.translate.Dialect;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.flink.util.TimeUtils;
import org.jspecify.annotations.Nullable;

/**
 * What earlier statements have set. The client keeps it and sends it with each request, so the server has no state per client.
 *
 * @param setup Flink statements that are repeated before each statement, such as CREATE TEMPORARY VIEW
 * @param variables by their names in lower case
 */
public record Session(
        Map<String, String> properties,
        List<String> setup,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> variables) {
    public static final Session NEW = new Session(Map.of(), List.of(), Map.of());

    /** The property that chooses between standard SQL's results and ksqlDB's, where they differ. */
    public static final String SEMANTICS = "sql.semantics";

    public static final String TIME_ZONE = "table.local-time-zone";

    static final String GRACE_PERIOD = "sql.grace.period";
    static final String PARALLELISM = "parallelism.default";
    static final String RUNTIME_MODE = "execution.runtime-mode";

    private static final String OFFSET_RESET = "auto.offset.reset";
    private static final String DIALECT = "sql.dialect";
    private static final String JOIN_ROWS = "sql.join.rows";
    private static final int SETUP_MAX = 100;
    private static final int VARIABLES_MAX = 1_000;
    /** The first value is the default. */
    private static final Map<String, List<String>> CHOICES = Map.of(
            OFFSET_RESET,
            List.of("latest", "earliest"),
            DIALECT,
            List.of("ksql", "flink"),
            SEMANTICS,
            List.of("standard", "ksqldb"),
            JOIN_ROWS,
            List.of("versioned", "current"),
            RUNTIME_MODE,
            List.of("streaming", "batch"));

    private static final Set<String> DURATIONS = Set.of(
            GRACE_PERIOD,
            "execution.checkpointing.interval",
            "execution.checkpointing.timeout",
            "table.exec.source.idle-timeout",
            "table.exec.state.ttl");
    /** Common in KSQL scripts, and asking for what Lograft does anyway. */
    private static final Set<String> WITHOUT_EFFECT = Set.of(
            "cache.max.bytes.buffering",
            "commit.interval.ms",
            "processing.guarantee",
            "ksql.query.pull.table.scan.enabled");

    /** The standard spelling of a property's name. */
    public static String name(String typed) {
        return typed.strip().toLowerCase(Locale.ROOT).replaceFirst("^ksql\\.streams\\.", "");
    }

    public static boolean hasNoEffect(String name) {
        return WITHOUT_EFFECT.contains(name);
    }

    /** Throws {@code SqlError} if a query cannot be run with this property. */
    public Session with(String name, String typed) {
        List<String> choices = CHOICES.get(name);
        String value = choices == null ? typed : Values.keyword(typed);
        if (choices != null && !choices.contains(value)) {
            throw invalid(name, typed, String.join(" or ", choices));
        }
        if (name.equals(PARALLELISM) && !value.matches("[1-9][0-9]{0,2}")) {
            throw invalid(name, typed, "a number within 1..999");
        }
        if (DURATIONS.contains(name) && !isDuration(value, !name.startsWith("execution."))) {
            throw invalid(name, typed, "a duration such as '10 s'");
        }
        if (choices == null && !DURATIONS.contains(name) && !name.equals(PARALLELISM) && !name.startsWith("table.")) {
            throw new SqlError("the property " + Values.shown(name)
                    + " is not supported; see SHOW PROPERTIES, and Flink's table.* options");
        }
        Map<String, String> changed = new TreeMap<>(properties);
        changed.put(name, value);
        return new Session(changed, setup, variables);
    }

    private static boolean isDuration(String text, boolean mayBeZero) {
        try {
            return TimeUtils.parseDuration(text).toMillis() >= (mayBeZero ? 0 : 10);
        } catch (IllegalArgumentException | ArithmeticException malformed) {
            return false;
        }
    }

    private static SqlError invalid(String name, String value, String expected) {
        return new SqlError(name + " must be " + expected + ", got " + Values.shown(value));
    }

    public Session without(String name) {
        Map<String, String> changed = new TreeMap<>(properties);
        changed.remove(name);
        return new Session(changed, setup, variables);
    }

    public Session withSetup(String statement) {
        if (setup.size() >= SETUP_MAX) {
            throw new SqlError("the session has " + SETUP_MAX + " statements for temporary objects; start a new one");
        }
        List<String> longer = new ArrayList<>(setup);
        longer.add(statement);
        return new Session(properties, longer, variables);
    }

    /** A null value removes the variable. */
    public Session withVariable(String name, @Nullable String value) {
        Map<String, String> changed = new TreeMap<>(variables);
        changed.compute(name.toLowerCase(Locale.ROOT), (unused, old) -> value);
        if (changed.size() > VARIABLES_MAX) {
            throw new SqlError("the session has its limit of " + VARIABLES_MAX + " variables; UNDEFINE one");
        }
        return new Session(properties, setup, changed);
    }

    /** What only an administrator's session may have: Flink's other options and its setup can reach files and load code. */
    public Optional<String> restrictedPart() {
        return properties.keySet().stream()
                .filter(name -> !CHOICES.containsKey(name) && !DURATIONS.contains(name) && !name.equals(PARALLELISM))
                .map(name -> "the property " + Values.shown(name))
                .findFirst()
                .or(() -> setup.stream().findFirst().map(statement -> "a session with Flink statements"));
    }

    /** Which records a push or persistent query reads. */
    public TopicCatalog.Range pushRange() {
        return choice(OFFSET_RESET).equals("earliest") ? TopicCatalog.Range.ALL : TopicCatalog.Range.NEW;
    }

    /** The semantics of translated statements. */
    public Dialect dialect() {
        return Dialect.valueOf(choice(SEMANTICS).toUpperCase(Locale.ROOT));
    }

    /** Whether a stream-table join takes a key's current row, instead of the one as of the record's time. */
    public boolean joinsCurrentRows() {
        return choice(JOIN_ROWS).equals("current");
    }

    /** The time zone, unless it is UTC. */
    public Optional<String> localZone(Map<String, String> defaults) {
        return Optional.ofNullable(properties.getOrDefault(TIME_ZONE, defaults.get(TIME_ZONE)))
                .filter(zone -> !zone.matches("(Etc/)?(UTC|GMT)([+-]00:00)?"));
    }

    /** Whether queries go to Flink untranslated. */
    public boolean isFlinkSql() {
        return choice(DIALECT).equals("flink");
    }

    /** Whether an INSERT stops at the current end, instead of becoming a persistent query. */
    public boolean isBatch() {
        return choice(RUNTIME_MODE).equals("batch");
    }

    /** Including the defaults of the server's own properties. */
    public Map<String, String> effective() {
        Map<String, String> all = new TreeMap<>(properties);
        CHOICES.keySet().forEach(name -> all.put(name, choice(name)));
        return all;
    }

    Map<String, String> flinkOptions() {
        Map<String, String> options = new TreeMap<>(properties);
        options.keySet().removeAll(CHOICES.keySet());
        return options;
    }

    private String choice(String name) {
        return properties.getOrDefault(
                name, CHOICES.getOrDefault(name, List.of("")).get(0));
    }
}
