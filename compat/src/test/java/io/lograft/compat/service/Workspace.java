package io.lograft.compat.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.LocalService;
import io.lograft.cli.local.NodeProcess;
import io.lograft.compat.Programs;
import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;

/** A home and working directory in which the documents' commands run against the built distribution. */
public final class Workspace implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private final Path directory;
    private final Map<String, String> environment = new HashMap<>();
    private final List<Process> processes = new ArrayList<>();

    public record Running(String script, Process process, Path out, Path err) {
        public String output() throws IOException {
            return Files.readString(out) + Files.readString(err);
        }

        public Running expect(int status) throws IOException, InterruptedException {
            assertTrue(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), script + "\ndid not end:\n" + output());
            assertEquals(status, process.exitValue(), script + "\n" + output());
            return this;
        }

        public JsonObject json() throws IOException {
            return JsonParser.parseString(Files.readString(out)).getAsJsonObject();
        }
    }

    public Workspace(Path directory) throws IOException {
        this.directory = directory;
        Files.createSymbolicLink(
                file("lograft"), Path.of(System.getProperty("lograft.distribution"), "bin", "lograft"));
        Files.createSymbolicLink(file(".m2"), Path.of(System.getProperty("user.home"), ".m2"));
        for (String shared : List.of("examples", "testdata")) {
            Files.createSymbolicLink(file(shared), Programs.ROOT.resolve(shared));
        }
        export(Map.of(
                "HOME",
                directory.toString(),
                "LOGRAFT_JVM_OPTS",
                "-XX:TieredStopAtLevel=1 -XX:ThreadPriorityPolicy=0 -XX:+UseSerialGC"));
    }

    /** The shell blocks of a page in docs. */
    public static List<String> blocks(String page) throws IOException {
        Node document = Parser.builder()
                .build()
                .parse(Files.readString(Programs.ROOT.resolve("docs").resolve(page)));
        return Stream.iterate(document.getFirstChild(), Objects::nonNull, Node::getNext)
                .flatMap(node ->
                        node instanceof FencedCodeBlock block && block.getInfo().equals("sh")
                                ? Stream.of(block.getLiteral())
                                : Stream.empty())
                .toList();
    }

    /** Records a local cluster of three nodes, without starting it.  */
    public LocalCluster planCluster() throws IOException {
        LocalCluster cluster = LocalCluster.planned(file(".lograft/local"), 3, FreePorts.base(3));
        cluster.record();
        for (var node : cluster.nodes()) {
            Files.writeString(
                    node.configFile(),
                    "group.initial.rebalance.delay.ms=0\nsession.timeout.ms=5000\n",
                    StandardOpenOption.APPEND);
        }
        return cluster;
    }

    /** Kills the cluster's nodes and services. */
    public static void kill(LocalCluster cluster) {
        Stream.concat(
                        LocalService.enabled(cluster).stream().flatMap(service -> service.process().stream()),
                        cluster.nodes().stream().flatMap(node -> NodeProcess.of(node).stream()))
                .forEach(process -> {
                    process.kill();
                    process.awaitEnd(Duration.ofMinutes(1));
                });
    }

    public static ConditionFactory eventually() {
        return Awaitility.await()
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .pollInSameThread();
    }

    public Path file(String name) {
        return directory.resolve(name);
    }

    public void export(Map<String, String> variables) {
        environment.putAll(variables);
    }

    public Running run(String script) throws IOException, InterruptedException {
        return start(script).expect(0);
    }

    public JsonObject json(String arguments) throws IOException, InterruptedException {
        return run("./lograft " + arguments + " --output json").json();
    }

    public Running start(String script) throws IOException {
        Path out = file("out-" + processes.size());
        Path err = file("err-" + processes.size());
        ProcessBuilder builder = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script)
                .directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("LOGRAFT_"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        processes.add(process);
        return new Running(script, process, out, err);
    }

    /** Kills the commands that still run. */
    @Override
    public void close() {
        processes.stream().filter(Process::isAlive).forEach(process -> {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        });
    }
}
