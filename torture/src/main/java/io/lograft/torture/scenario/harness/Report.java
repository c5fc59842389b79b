package io.lograft.torture.scenario.harness;

import io.lograft.torture.history.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/** What a run of a scenario showed. Filled by one thread. */
public final class Report {
    private final String scenario;
    private final Consumer<String> onViolation;

    private final List<Round> rounds = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final List<Limit> limits = new ArrayList<>();
    private final Map<String, Long> figures = new LinkedHashMap<>();
    private final List<Table> tables = new ArrayList<>();
    private Verdict verdict;

    public Report(String scenario) {
        this(scenario, violation -> {});
    }

    /** {@code onViolation} is told at once, since the final checks of a long run take minutes. */
    Report(String scenario, Consumer<String> onViolation) {
        this.scenario = scenario;
        this.onViolation = onViolation;
    }

    public String scenario() {
        return scenario;
    }

    public void add(Round round) {
        rounds.add(round);
    }

    /** Something that had to hold did not. */
    public void violated(String what) {
        violations.add(what);
        onViolation.accept(what);
    }

    /** A part of a run. */
    public interface Step {
        void take() throws Exception;
    }

    /** Reports the step's failure as a violation, so that later checks still run. */
    public void step(String what, Step step) {
        try {
            step.take();
        } catch (Exception e) {
            violated(what + ": " + described(e));
        }
    }

    /** A measured value and the most that it may be. */
    public record Limit(String what, long value, long limit) {
        public boolean missed() {
            return value > limit;
        }

        @Override
        public String toString() {
            return what + " is " + value + ", the limit " + limit;
        }
    }

    /** Notes it if the value exceeds its limit: a promise, mostly about speed, that was not kept. */
    public void limit(String what, long value, long limit) {
        limits.add(new Limit(what, value, limit));
    }

    /** Each limit that was checked, met or not, with its worst value. */
    public List<Limit> limits() {
        Map<String, Limit> worst = new LinkedHashMap<>();
        for (Limit each : limits) {
            worst.merge(each.what() + "/" + each.limit(), each, (a, b) -> a.value() >= b.value() ? a : b);
        }
        return List.copyOf(worst.values());
    }

    /** What an exception says, for people. */
    public static String described(Exception e) {
        return e.getMessage() == null ? e.toString() : e.getMessage();
    }

    /**
     * Measured rows.
     *
     * @param name what they show
     * @param columns the columns' names, with their units
     */
    public record Table(String name, List<String> columns, List<List<Long>> rows) {}

    public void add(Table table) {
        tables.add(table);
    }

    public List<Table> tables() {
        return Collections.unmodifiableList(tables);
    }

    /** A number worth reporting. */
    public void figure(String name, long value) {
        figures.put(name, value);
    }

    /** It happened once more. */
    public void count(String what) {
        figures.merge(what, 1L, Long::sum);
    }

    public void verdict(Verdict found) {
        verdict = found;
        found.examples().forEach(finding -> violated(finding.toString()));
    }

    public List<Round> rounds() {
        return Collections.unmodifiableList(rounds);
    }

    public List<String> violations() {
        return Collections.unmodifiableList(violations);
    }

    /** Limits that were exceeded. */
    public List<String> missed() {
        return limits.stream().filter(Limit::missed).map(Limit::toString).toList();
    }

    /** Those of them that are 0: what should not have happened at all, however slow the machine is. */
    public List<String> happened() {
        return limits.stream()
                .filter(each -> each.missed() && each.limit() == 0)
                .map(Limit::toString)
                .toList();
    }

    /** Whether all that had to hold held, and in time. */
    public boolean passed() {
        return violations.isEmpty() && missed().isEmpty();
    }

    public Map<String, Long> figures() {
        return Collections.unmodifiableMap(figures);
    }

    /** What the checker found; null if the run did not get that far. */
    public Verdict verdict() {
        return verdict;
    }

    /** The kinds of rounds, sorted. */
    public List<String> kinds() {
        TreeSet<String> kinds = new TreeSet<>();
        rounds.forEach(round -> kinds.add(round.kind()));
        return List.copyOf(kinds);
    }

    /** Gaps of one kind of round, or of all for null. */
    public Distribution gaps(String kind) {
        return Distribution.of(rounds.stream()
                .filter(round -> kind == null || round.kind().equals(kind))
                .map(Round::gapMs)
                .toList());
    }

    /** Times to full recovery of one kind of round, or of all for null. */
    public Distribution recoveries(String kind) {
        return Distribution.of(rounds.stream()
                .filter(round -> kind == null || round.kind().equals(kind))
                .map(Round::recoveredMs)
                .toList());
    }
}
