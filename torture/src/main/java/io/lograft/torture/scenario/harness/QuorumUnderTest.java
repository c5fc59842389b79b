package io.lograft.torture.scenario.harness;

import io.lograft.client.LograftClient;
import io.lograft.client.QuorumChange;
import io.lograft.client.QuorumDescription;
import io.lograft.client.QuorumDescription.VoterDescription;
import io.lograft.testkit.NotInTimeException;
import io.lograft.torture.load.MetadataWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The metadata quorum of a cluster under load: changed as an operator does it, while metadata is written all the time. */
public final class QuorumUnderTest implements AutoCloseable {
    private static final long CHANGE_LIMIT_MS = 60_000;
    private static final long SILENT_MS = 1_000;

    private final Bench bench;
    private final LograftClient client;
    private final MetadataWriter writer;
    private final long beganNs;

    public QuorumUnderTest(Bench bench) {
        this.bench = bench;
        this.client = bench.cluster().admin().connect();
        this.writer = new MetadataWriter(client, Bench.TOPIC, bench.clock());
        this.beganNs = bench.nowNs();
    }

    public LograftClient client() {
        return client;
    }

    public void add(int id) throws NotInTimeException {
        change("add voter " + id, QuorumChange.add(id));
    }

    public void remove(int id) throws NotInTimeException {
        change("remove voter " + id, QuorumChange.remove(id));
    }

    private void change(String what, QuorumChange change) throws NotInTimeException {
        long ms = bench.await()
                .until(
                        what,
                        CHANGE_LIMIT_MS,
                        () -> client.admin().alterQuorum(change).get().orElse(null));
        bench.progress(what + " after " + ms + " ms");
    }

    public int controller() throws Exception {
        return bench.describe().controller();
    }

    /** Waits until exactly these nodes vote, and all of them answer. */
    public void awaitVoters(List<Integer> wanted) throws NotInTimeException {
        awaitVoters(bench, client, wanted);
    }

    public static void awaitVoters(Bench bench, LograftClient client, List<Integer> wanted) throws NotInTimeException {
        bench.await().until("voters " + wanted, CHANGE_LIMIT_MS, () -> {
            QuorumDescription quorum =
                    client.admin().describeCluster().get().quorum().orElseThrow();
            List<Integer> answering = quorum.voters().stream()
                    .filter(voter -> voter.silentMs() < SILENT_MS)
                    .map(VoterDescription::id)
                    .toList();
            boolean asWanted = answering.equals(wanted) && quorum.voters().size() == wanted.size();
            return asWanted ? null : "voters " + quorum.voters();
        });
    }

    /** Waits until metadata can be changed by those who are left now. */
    public void awaitChangeOfMetadata() throws NotInTimeException {
        long fromNs = bench.nowNs();
        bench.await()
                .until(
                        "a change of metadata",
                        CHANGE_LIMIT_MS,
                        () -> writer.confirmedAfter(fromNs) ? null : "none was confirmed");
    }

    public long metadataGapMsSince(long fromNs) {
        return TimeUnit.NANOSECONDS.toMillis(writer.longestGapNanos(fromNs, bench.nowNs()));
    }

    /** Notes how long metadata could not be changed at worst. */
    public void report(Report report) {
        long gapMs = metadataGapMsSince(beganNs);
        report.figure("metadata gap, ms", gapMs);
        report.time("metadata gap, ms", gapMs);
    }

    @Override
    public void close() {
        writer.close();
        client.close();
    }
}
