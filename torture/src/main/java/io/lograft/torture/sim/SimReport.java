package io.lograft.torture.sim;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What many runs came to. */
final class SimReport {
    /**
     * One run.
     *
     * @param fewest the shortest list of faults found that shows the violation, or all of them
     * @param again arguments of {@code torture/sim} that show it again
     */
    record Finding(Simulation.Outcome outcome, List<Fault> fewest, String again) {}

    private final List<Finding> violations = new ArrayList<>();

    /** How many seeds it took to each violation, from the one before. */
    private final List<Integer> seedsToViolation = new ArrayList<>();

    private int cleanSeeds;
    private Coverage total = Coverage.NONE;
    private int seeds;
    private int counting;
    private long digest;
    private long elapsedNs;

    void add(Finding finding) {
        seeds++;
        counting += finding.outcome().coverage().counts() ? 1 : 0;
        total = total.plus(finding.outcome().coverage());
        digest = digest * 31 + finding.outcome().digest();
        cleanSeeds++;
        if (finding.outcome().violation() != null) {
            violations.add(finding);
            seedsToViolation.add(cleanSeeds);
            cleanSeeds = 0;
        }
    }

    void elapsedNs(long ns) {
        elapsedNs = ns;
    }

    List<Finding> violations() {
        return violations;
    }

    /** Median number of seeds that it takes to find a violation; 0 if there was none. */
    private int medianSeedsToViolation() {
        return seedsToViolation.isEmpty()
                ? 0
                : seedsToViolation.stream().sorted().toList().get(seedsToViolation.size() / 2);
    }

    /** For people: what did not hold, how it came to that, and how to see it again. */
    static String describe(Finding finding) {
        StringBuilder text = new StringBuilder();
        text.append(finding.outcome().violation().text());
        text.append("\n  the shortest list of faults that shows it:");
        finding.fewest().forEach(fault -> text.append("\n  ").append(fault));
        text.append("\n  again: torture/sim ").append(finding.again());
        return text.toString();
    }

    void print(PrintWriter out) {
        double seconds = elapsedNs / 1e9;
        out.printf(
                "%d seeds, %d of them counting, in %.1f s: %d events (%.0f a second), %d violations%n",
                seeds, counting, seconds, total.events(), total.events() / seconds, violations.size());
        out.printf(
                "faults %d, batches committed %d and acknowledged %d, records acknowledged %d and read %d%n",
                total.totalFaults(),
                total.committedBatches(),
                total.acknowledgedBatches(),
                total.acknowledgedRecords(),
                total.readRecords());
        out.printf(
                "leader changes %d, truncations %d, lossy restarts %d, ELR elections %d, deduplicated retries %d,"
                        + " metadata snapshots %d, merged batches %d%n",
                total.leaderChanges(),
                total.truncations(),
                total.lossyRestarts(),
                total.elrElections(),
                total.deduplicatedRetries(),
                total.snapshots(),
                total.mergedBatches());
        out.println("faults by kind: " + total.faults());
        if (!violations.isEmpty()) {
            out.printf("a violation is found after a median of %d seeds%n", medianSeedsToViolation());
        }
        violations.forEach(finding -> out.printf(
                "seed %d: %s%n",
                finding.outcome().seed(), finding.outcome().violation().invariant()));
    }

    static void printJson(List<Canary> canaries, PrintWriter out) throws IOException {
        try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
            json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
            json.useDefaultPrettyPrinter();
            json.writeStartArray();
            for (Canary canary : canaries) {
                json.writeStartObject();
                json.writeStringField("name", canary.name());
                json.writeStringField("description", canary.description());
                json.writeStringField(
                        "foundBy", canary.test().map(test -> "test " + test).orElse("simulation"));
                json.writeEndObject();
            }
            json.writeEndArray();
        }
        out.println();
    }

    void printJson(PrintWriter out) {
        try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
            json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
            json.useDefaultPrettyPrinter();
            json.writeStartObject();
            json.writeNumberField("seeds", seeds);
            json.writeNumberField("countingSeeds", counting);
            json.writeNumberField("elapsedMs", elapsedNs / 1_000_000);
            json.writeNumberField("events", total.events());
            json.writeStringField("digest", Long.toHexString(digest));
            json.writeNumberField("medianSeedsToViolation", medianSeedsToViolation());
            writeCoverage(json);
            json.writeArrayFieldStart("violations");
            for (Finding finding : violations) {
                writeViolation(json, finding);
            }
            json.writeEndArray();
            json.writeEndObject();
        } catch (IOException unexpected) {
            throw new UncheckedIOException(unexpected);
        }
        out.println();
    }

    private void writeCoverage(JsonGenerator json) throws IOException {
        json.writeObjectFieldStart("coverage");
        json.writeNumberField("faults", total.totalFaults());
        json.writeNumberField("committedBatches", total.committedBatches());
        json.writeNumberField("acknowledgedBatches", total.acknowledgedBatches());
        json.writeNumberField("acknowledgedRecords", total.acknowledgedRecords());
        json.writeNumberField("readRecords", total.readRecords());
        json.writeNumberField("leaderChanges", total.leaderChanges());
        json.writeNumberField("truncations", total.truncations());
        json.writeNumberField("lossyRestarts", total.lossyRestarts());
        json.writeNumberField("elrElections", total.elrElections());
        json.writeNumberField("deduplicatedRetries", total.deduplicatedRetries());
        json.writeNumberField("metadataSnapshots", total.snapshots());
        json.writeNumberField("mergedBatches", total.mergedBatches());
        json.writeObjectFieldStart("faultsByKind");
        for (Map.Entry<Fault.Kind, Integer> kind : total.faults().entrySet()) {
            json.writeNumberField(kind.getKey().name(), kind.getValue());
        }
        json.writeEndObject();
        json.writeEndObject();
    }

    private static void writeViolation(JsonGenerator json, Finding finding) throws IOException {
        json.writeStartObject();
        json.writeNumberField("seed", finding.outcome().seed());
        json.writeStringField("invariant", finding.outcome().violation().invariant());
        json.writeStringField("text", finding.outcome().violation().text());
        json.writeArrayFieldStart("faults");
        for (Fault fault : finding.fewest()) {
            json.writeString(fault.toString());
        }
        json.writeEndArray();
        json.writeStringField("again", finding.again());
        json.writeEndObject();
    }
}
