package io.lograft.torture.scenario.harness;

import io.lograft.testkit.Await;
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

    /** A violation if the value exceeds a bound that must hold on a machine of any speed. */
    public void atMost(String what, long value, long bound) {
        if (value > bound) {
            violated(what + " is " + value + ", but must be at most " + bound);
        }
    }

    /** Reports the longest of these times, in ms. Only a hang is a violation. */
    public void time(String what, long ms) {
        worst(what, ms);
        if (ms > Await.HANG_MS) {
            violated("hang: " + what + " is " + ms + ", which is more than " + Await.HANG_MS);
        }
    }

    /** Reports the largest of these values. */
    public void worst(String what, long value) {
        figures.merge(what, value, Math::max);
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

    public boolean passed() {
        return violations.isEmpty();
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
