package io.lograft.cli.debug;

import io.lograft.base.Address;
import io.lograft.base.Clock;
import io.lograft.base.Version;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.HttpPortOption;
import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.LocalNode;
import io.lograft.cli.local.NodePage;
import io.lograft.cli.output.Json;
import io.lograft.cli.topic.TopicReport;
import io.lograft.client.Admin;
import io.lograft.client.BrokerDescription;
import io.lograft.client.TopicDescription;
import io.lograft.client.TopicSummary;
import io.lograft.security.tls.PrivateFiles;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft debug bundle}. */
@Command(
        name = "bundle",
        description = {
            "Write a zip file with cluster metadata and each reachable node's metrics, thread dump and "
                    + "versions. For a local cluster, also include options (without secrets) and recent logs.",
            "The bundle contains topic, group and host names, but no records, passwords or keys. Its missing.txt lists "
                    + "anything that could not be collected."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft debug bundle",
            "  lograft debug bundle /tmp/night.zip --config /etc/lograft/node.properties --log /var/log/lograft/node.log"
        })
public final class DebugBundle implements Callable<Integer> {
    private static final int TOPICS_MAX = 1_000;
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int PAGE_MS = 10_000;
    private static final Map<String, String> PAGES =
            Map.of("metrics.txt", "/metrics", "threads.txt", "/threads", "about.txt", "/about");

    private final Clock clock = new SystemClock();

    @Mixin
    private ConnectionOptions target;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "Output file. Default: lograft-debug-TIME.zip in the current directory.")
    private Path file;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Include this node configuration file. May be repeated.")
    private List<Path> configs = new ArrayList<>();

    @Option(names = "--log", paramLabel = "FILE", description = "Include the end of this log file. May be repeated.")
    private List<Path> logs = new ArrayList<>();

    @Mixin
    private HttpPortOption http;

    @Override
    public Integer call() throws IOException {
        Path to = file == null ? Path.of("lograft-debug-" + clock.wallMs() + ".zip") : file;
        if (Files.notExists(to) && Files.isDirectory(to.toAbsolutePath().getParent())) {
            // Logs and settings are not for other local users.
            PrivateFiles.write(to, "");
        }
        Bundle bundle;
        try (OutputStream out = Files.newOutputStream(to);
                Bundle filled = new Bundle(out)) {
            bundle = filled;
            bundle.add("versions.txt", DebugBundle::versions);
            List<LocalNode> local = localNodes();
            addCluster(bundle, local);
            addLocal(bundle, local);
            for (int i = 0; i < configs.size(); i++) {
                bundle.addOptions("files/" + i + "-" + configs.get(i).getFileName(), configs.get(i));
            }
            for (int i = 0; i < logs.size(); i++) {
                bundle.addTail("files/" + i + "-" + logs.get(i).getFileName(), logs.get(i));
            }
        }
        Terminal terminal = Terminal.standard();
        terminal.say("wrote " + to + " (" + Files.size(to) / 1024
                + " KiB); review it before sharing: it contains the names of topics, groups and hosts");
        bundle.missing().forEach(missing -> terminal.say("  not in it: " + missing));
        return ExitCode.DONE;
    }

    private static String versions() {
        return "lograft " + Version.current() + "\njava " + System.getProperty("java.vm.version") + "\n"
                + System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                + System.getProperty("os.arch") + "\n";
    }

    /** Nodes that {@code lograft up} started, if it is their cluster that is meant; whether they run or not. */
    private List<LocalNode> localNodes() throws IOException {
        List<Address> asked = target.addresses();
        return LocalCluster.current().map(LocalCluster::nodes).orElse(List.of()).stream()
                .filter(node -> asked.contains(node.clientAddress()))
                .toList();
    }

    private void addCluster(Bundle bundle, List<LocalNode> local) throws IOException {
        Map<Integer, Callable<Address>> pages = new TreeMap<>();
        local.forEach(node -> pages.put(node.id(), node::httpAddress));
        bundle.add("cluster/description.txt", () -> {
            try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
                Admin admin = connection.admin().within(PATIENCE);
                for (BrokerDescription broker : admin.describeCluster().join().brokers()) {
                    pages.putIfAbsent(broker.id(), () -> http.of(broker));
                }
                bundle.add("cluster/topics.json", () -> topics(admin));
                bundle.add("cluster/groups.txt", () -> lines(admin.listGroups().join()));
                return lines(List.of(admin.describeCluster().join()));
            }
        });
        for (Map.Entry<Integer, Callable<Address>> node : pages.entrySet()) {
            for (Map.Entry<String, String> page : PAGES.entrySet()) {
                bundle.add(
                        "node-" + node.getKey() + "/" + page.getKey(),
                        () -> page(node.getValue().call(), page.getValue()));
            }
        }
    }

    private String page(Address node, String path) throws IOException {
        return NodePage.get(node, target.security(), path, Bundle.TEXT_BYTES_MAX, PAGE_MS)
                .textIfOk();
    }

    private static String topics(Admin admin) throws IOException {
        List<String> names = admin.listTopics().join().stream()
                .map(TopicSummary::name)
                .limit(TOPICS_MAX)
                .toList();
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(text, false, StandardCharsets.UTF_8)) {
            for (TopicDescription topic : admin.describeTopics(names).join()) {
                Json.print(out, json -> TopicReport.write(json, topic));
            }
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    private static String lines(List<?> records) {
        StringBuilder lines = new StringBuilder();
        records.forEach(record -> lines.append(record).append('\n'));
        return lines.toString();
    }

    /** Their options and logs. */
    private static void addLocal(Bundle bundle, List<LocalNode> nodes) throws IOException {
        for (LocalNode node : nodes) {
            String folder = "node-" + node.id() + "/";
            bundle.addOptions(folder + "node.properties", node.configFile());
            bundle.addTail(folder + "node.log", node.logFile());
        }
    }
}
