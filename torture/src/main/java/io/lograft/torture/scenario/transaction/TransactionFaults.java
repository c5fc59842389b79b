package io.lograft.torture.scenario.transaction;

import io.lograft.client.TransactionDescription;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.testkit.Await;
import io.lograft.testkit.cluster.Host;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.LoopDisk;
import io.lograft.torture.network.HeldRequest;
import io.lograft.torture.network.Traffic;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.network.NetworkFault;
import io.lograft.torture.scenario.power.PowerCut;
import io.lograft.torture.transaction.CopyApplication;
import io.lograft.torture.transaction.CopyApplication.Command;
import io.lograft.torture.transaction.JournalEntry;
import io.lograft.torture.transaction.JournalEntry.Kind;
import io.lograft.torture.transaction.Output;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Two applications of one group, and the faults that hit them in turn. Used by one thread. */
final class TransactionFaults implements AutoCloseable {
    private static final int APPLICATIONS = 2;
    private static final int FIRST_HOST = 100;
    private static final long ISOLATED_MS = 5_000;

    enum Fault {
        COORDINATOR_KILLED,
        LEADER_KILLED,
        CLIENT_KILLED,
        CLIENT_REPLACED,
        CLIENT_FENCED,
        COORDINATOR_ISOLATED,
        CLIENT_ISOLATED,
        END_DELAYED,
        POWER_CUT
    }

    private final Bench bench;
    private final Report report;
    private final List<CopyProcess> started = new ArrayList<>();
    private final List<CopyProcess> running = new ArrayList<>();
    private final Set<String> fenced = new HashSet<>();
    private int faults;

    TransactionFaults(Bench bench, Report report) {
        this.bench = bench;
        this.report = report;
    }

    void start() throws Exception {
        for (NodeProcess node : bench.cluster().nodes()) {
            bench.network().relayTo(node.addresses().client());
        }
        for (int i = 0; i < APPLICATIONS; i++) {
            launch(bench.network().of(FIRST_HOST + i), newId());
        }
        awaitCommits();
    }

    private String newId() {
        return "copier-" + started.size() + "-id";
    }

    private CopyProcess launch(Host host, String transactionalId) throws IOException {
        CopyProcess process =
                new CopyProcess(bench, host, transactionalId, "application-" + started.size(), bench.usesKafkaClient());
        started.add(process);
        running.add(process);
        return process;
    }

    private CopyProcess replace(CopyProcess victim, String transactionalId) throws IOException {
        running.remove(victim);
        return launch(victim.host(), transactionalId);
    }

    private void awaitCommits() throws Exception {
        for (CopyProcess process : running) {
            process.awaitCommit();
        }
    }

    /** Returns when the cluster has recovered and both applications commit again. */
    void inject(Fault fault) throws Exception {
        CopyProcess victim = running.get(faults++ % APPLICATIONS);
        long startNs = bench.nowNs();
        long startMs = bench.nowMs();
        switch (fault) {
            case COORDINATOR_KILLED -> killCoordinator(victim);
            case LEADER_KILLED -> killLeader(victim);
            case CLIENT_KILLED -> {
                victim.kill();
                replace(victim, victim.transactionalId());
            }
            case CLIENT_REPLACED -> {
                // Only the timeout can end this transaction.
                victim.pause(Command.PAUSE);
                victim.kill();
                replace(victim, newId());
            }
            case CLIENT_FENCED -> fence(victim);
            case COORDINATOR_ISOLATED -> {
                NodeProcess node = coordinator(victim);
                cut(Traffic.between(node.host(), NetworkFault.others(bench, node)), ISOLATED_MS);
            }
            // The relay is on the harness's host.
            case CLIENT_ISOLATED ->
                cut(
                        Traffic.between(victim.host(), bench.network().harness()),
                        CopyApplication.TRANSACTION_TIMEOUT_MS + 1_000);
            case END_DELAYED -> delayEnd(victim);
            case POWER_CUT -> cutPower();
        }
        bench.cluster().start();
        long recoveredMs = bench.cluster().awaitReady() + bench.awaitFullIsr();
        awaitCommits();
        String label = fault.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        report.add(new Round(label, victim.transactionalId(), bench.gapMsSince(startNs), recoveredMs));
        bench.progress(faults + " " + label + ": recovered after " + (bench.nowMs() - startMs) + " ms");
    }

    private NodeProcess coordinator(CopyProcess process) throws IOException {
        List<ClusterState.Partition> partitions = bench.describe().partitions(TransactionDescription.STATE_TOPIC);
        int index = GroupCoordinator.partitionOf(process.transactionalId(), partitions.size());
        return bench.cluster().node(partitions.get(index).leader());
    }

    private void killCoordinator(CopyProcess victim) throws Exception {
        NodeProcess node = coordinator(victim);
        String role = bench.describe().controller() == node.id() ? "coordinator and controller" : "coordinator";
        long killedMs = bench.wallMs();
        node.kill();
        long resumedMs = victim.awaitCommit() - killedMs;
        String what = "fault " + faults + ": commits resume after kill -9 of the " + role + ", ms";
        report.figure(what, resumedMs);
        report.time(what, resumedMs);
    }

    /** Spares the coordinator, unless it leads the whole output. */
    private void killLeader(CopyProcess victim) throws Exception {
        int coordinator = coordinator(victim).id();
        int leader = bench.describe().partitions(Output.TOPIC).stream()
                .map(ClusterState.Partition::leader)
                .filter(id -> id != coordinator)
                .findFirst()
                .orElse(coordinator);
        bench.cluster().node(leader).kill();
        victim.awaitCommit();
    }

    private void fence(CopyProcess zombie) throws Exception {
        fenced.add(zombie.pause(Command.PAUSE));
        replace(zombie, zombie.transactionalId()).await(Kind.INITIALIZED, 0);
        zombie.send(Command.COMMIT, Command.STOP);
        zombie.stop();
    }

    private void cut(Traffic traffic, long ms) throws IOException {
        bench.network().cut(traffic);
        bench.await().pass(ms);
        bench.network().heal();
    }

    /** The client repeats a commit, and the original arrives during the next transaction, which the client then aborts. */
    private void delayEnd(CopyProcess victim) throws Exception {
        victim.pause(Command.PAUSE);
        HeldRequest commit = bench.network().holdRequest(victim.transactionalId());
        victim.pause(Command.COMMIT, Command.PAUSE);
        commit.deliver();
        bench.await()
                .until(
                        "the delayed commit is answered",
                        Await.HANG_MS,
                        () -> commit.isAnswered() ? null : "no response");
        // Over gRPC, the first bytes may belong to another call.
        bench.await().pass(500);
        victim.send(Command.ABORT);
    }

    private void cutPower() throws IOException {
        PowerCut.cutPower(bench.cluster().nodes());
        for (NodeProcess node : bench.cluster().nodes()) {
            new LoopDisk(node.dataDirectory()).restorePower();
        }
    }

    /** Stops the applications, and returns all journals. A fenced producer's request to commit is left out: it must have no effect. */
    List<JournalEntry> finish() throws Exception {
        for (CopyProcess process : running) {
            process.stop();
        }
        List<JournalEntry> journal = new ArrayList<>();
        for (CopyProcess process : started) {
            journal.addAll(process.journal());
        }
        journal.removeIf(entry -> entry.kind() == Kind.COMMITTING && fenced.contains(entry.transaction()));
        return journal;
    }

    @Override
    public void close() throws IOException {
        for (CopyProcess process : started) {
            process.close();
        }
    }
}
