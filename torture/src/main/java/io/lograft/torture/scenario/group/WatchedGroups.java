package io.lograft.torture.scenario.group;

import io.lograft.torture.group.GroupHistory;
import io.lograft.torture.group.GroupProgress;
import io.lograft.torture.group.KafkaMemberApplication;
import io.lograft.torture.group.MemberApplication;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Processes with a member in each of two groups that read the load, and the verdict on what they wrote down. Used by one thread.
 */
final class WatchedGroups implements AutoCloseable {
    private static final int MEMBERS = 3;
    private static final long BEGIN_LIMIT_MS = 60_000;
    private static final long END_LIMIT_MS = 120_000;

    private final Bench bench;
    private final Report report;
    private final GroupProgress progress;
    private final List<MemberProcess> members = new ArrayList<>();
    private final List<MemberProcess> living = new ArrayList<>();
    private Map<Integer, Long> ends = Map.of();

    WatchedGroups(Bench bench, Report report) {
        this.bench = bench;
        this.report = report;
        this.progress = new GroupProgress(
                bench.cluster().admin(), Bench.TOPIC, bench.settings().load().partitions(), bench.directory());
    }

    /** Starts the first members, and waits until both groups read every partition. */
    void begin() throws Exception {
        for (int i = 0; i < MEMBERS; i++) {
            add();
        }
        bench.await().until("the groups read", BEGIN_LIMIT_MS, progress::obstacleToStart);
    }

    void add() throws IOException {
        MemberProcess member = new MemberProcess(
                bench.usesKafkaClient() ? KafkaMemberApplication.class : MemberApplication.class,
                bench.cluster().admin(),
                Bench.TOPIC,
                "member-" + (members.size() + 1),
                bench.directory());
        members.add(member);
        living.add(member);
    }

    /** Those that have not been taken out, the oldest first. */
    List<MemberProcess> living() {
        return Collections.unmodifiableList(living);
    }

    /** The oldest, for whatever end the caller has in mind. */
    MemberProcess takeOut() {
        return living.remove(0);
    }

    /** The load ends; once all of it is read, the members leave. */
    void finish() throws Exception {
        bench.workload().stop(bench.await(), END_LIMIT_MS);
        bench.await().until("the groups have read everything", END_LIMIT_MS, progress::obstacleToEnd);
        ends = progress.ends();
        for (MemberProcess member : living) {
            if (member.isAlive()) {
                member.leave();
            } else {
                report.violated(member.name() + " ended by itself; its last words:\n" + member.lastWords());
            }
        }
    }

    /** Notes whatever did not hold in one of the groups; after {@link #finish}. */
    GroupHistory judge(String group) throws IOException {
        GroupHistory history = new GroupHistory();
        for (MemberProcess member : members) {
            member.addTo(history, group, report);
        }
        history.check(ends, group.equals(MemberApplication.COMMITTING))
                .forEach(what -> report.violated(group + ": " + what));
        return history;
    }

    @Override
    public void close() {
        members.forEach(MemberProcess::close);
        progress.close();
    }
}
