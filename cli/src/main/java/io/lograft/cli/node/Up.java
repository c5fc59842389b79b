package io.lograft.cli.node;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.Launcher;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.local.ClusterLock;
import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.LocalNode;
import io.lograft.cli.local.LocalService;
import io.lograft.cli.local.NodeStarter;
import io.lograft.cli.local.PrometheusSetup;
import io.lograft.cli.local.Service;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft up}: brings up a local cluster, or the nodes of it that are stopped. */
@Command(
        name = "up",
        description = {
            "Start a local cluster, or restart its stopped nodes.",
            "Returns when every node is ready and every partition has a leader and min.insync.replicas in sync.",
            "Other commands then use this cluster unless -b is given.",
            "Writes prometheus.yml to the cluster directory and prints the command to start Prometheus."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft up",
            "  lograft up --secure",
            "  lograft up --tiered",
            "  lograft up --nodes 5",
            "  lograft up --with connect,sql",
            "  lograft up --data /tmp/lab --base-port 19092 --nodes 1"
        })
public final class Up implements Callable<Integer> {
    @Mixin
    private DataOption data;

    @Mixin
    private LocalOptions shape;

    @Mixin
    private OutputOption output;

    @Mixin
    private DryRunOption dryRun;

    @Option(
            names = "--with",
            split = ",",
            paramLabel = "SERVICE",
            description = "Also start these services: ${COMPLETION-CANDIDATES}.")
    private List<Service> with = new ArrayList<>();

    @Option(
            names = "--secure",
            description =
                    "Create the cluster with TLS, logins, ACLs and an audit log; it stays secure at later starts. "
                            + "Other commands then log in as its user admin.")
    private boolean secure;

    @Option(
            names = "--tiered",
            description =
                    "Give the cluster tiered storage in its own directory; it keeps that at later starts. Running nodes must be stopped first.")
    private boolean tiered;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = Terminal.standard();
        Clock clock = new SystemClock();
        LocalCluster cluster = cluster();
        List<LocalService> services = LocalService.enabledOr(cluster, with);
        for (LocalService local : services) {
            local.service().requireIn(Launcher.home());
            local.requirePort();
        }
        if (dryRun.isSet()) {
            List<LocalNode> stopped = NodeStarter.stopped(cluster.nodes());
            NodeStarter.refuseTakenPorts(stopped);
            terminal.say(dryRun.outcome(
                    "",
                    "start " + stopped.size() + " of " + cluster.nodes().size() + (cluster.isSecure() ? " secure" : "")
                            + " nodes in " + cluster.directory()
                            + ", for clients on " + cluster.bootstrapServer()
                            + (with.isEmpty() ? "" : ", with " + with)));
            return ExitCode.DONE;
        }
        PrometheusSetup prometheus = new PrometheusSetup(cluster);
        ClusterLock lock = ClusterLock.take(cluster.directory());
        try {
            if (tiered && cluster.isRecorded()) {
                cluster.addStore();
            }
            new ClusterStart(Launcher.script(), clock, terminal).bringUp(cluster);
            for (LocalService local : services) {
                if (local.isPrivate() && with.contains(local.service())) {
                    terminal.say("restarting " + local.service() + ", so that it serves all local users");
                    local.stop();
                }
                local.start(Launcher.script(), terminal::say);
            }
            prometheus.write(Launcher.home());
            if (cluster.isTiered()) {
                terminal.say(
                        "tiered storage: " + cluster.storeUrl() + "; topics use it with remote.storage.enable=true");
            }
            terminal.say("web console: " + cluster.consoleUrl());
            terminal.say("to watch it: " + prometheus.command());
        } finally {
            terminal.clear();
            lock.close();
        }
        ClusterReport.print(Optional.of(cluster), output);
        if (cluster.isSecure()) {
            terminal.say(NextSteps.ofSecure(cluster));
        }
        return ExitCode.DONE;
    }

    private LocalCluster cluster() throws IOException, CommandFailure {
        LocalCluster cluster = shape.in(data.directory());
        if (tiered && !cluster.isTiered()) {
            if (NodeStarter.stopped(cluster.nodes()).size() < cluster.nodes().size()) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "the local cluster runs without tiered storage; stop it with `lograft down`, and run this again");
            }
            cluster = cluster.tiered();
        }
        if (!secure || cluster.isSecure()) {
            return cluster;
        }
        if (cluster.isRecorded()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the local cluster in " + cluster.directory() + " was created without --secure; delete it with its"
                            + " data (lograft down --wipe), or give the secure one its own --data and --base-port");
        }
        return cluster.secured();
    }
}
