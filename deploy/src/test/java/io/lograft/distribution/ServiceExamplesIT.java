package io.lograft.distribution;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order services in Go, Node.js and Python, behind a TCP load balancer, while the node that serves them all is killed. */
final class ServiceExamplesIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int ORDERS_PER_PHASE = 120;

    /** Comments, imports, and lines that only close brackets. */
    private static final Pattern NOT_CODE = Pattern.compile(
            "\\s*((#|//|/?\\*|\"\"\"|import |from |package ).*|.*require\\(.*|(\\w+ )?\"[\\w./]+\"|[)};]*)");

    private final List<Running> processes = new ArrayList<>();

    @TempDir
    private Path directory;

    private Shell shell;

    private record Service(String topic, Running producer, Running subscriber, Running worker) {}

    @BeforeEach
    void prepare() throws IOException {
        shell = new Shell(directory);
    }

    @AfterEach
    void end() throws IOException, InterruptedException {
        processes.forEach(ServiceExamplesIT::kill);
        shell.endNodes(directory.resolve("cluster"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"go/service.go", "node/service.js", "python/service.py"})
    void aServiceNeedsAtMost30LinesBesidesItsBusinessCode(String file) throws IOException {
        List<String> code = Files.readAllLines(shell.root().resolve("examples").resolve(file)).stream()
                .filter(line -> !NOT_CODE.matcher(line).matches())
                .toList();
        assertTrue(code.size() <= 30, () -> code.size() + " lines:\n" + String.join("\n", code));
    }

    @Test
    void everyOrderIsStoredOnceAndHandledThroughANodesDeath() throws IOException, InterruptedException {
        Languages languages = new Languages(shell);
        languages.requireHaproxy();
        languages.requirePython();
        languages.installNodesPackages();
        languages.buildGo();
        int basePort = FreePorts.base(4);
        Result up = shell.lograft(
                        "up",
                        "--output",
                        "json",
                        "--data",
                        directory.resolve("cluster").toString(),
                        "--base-port",
                        Integer.toString(basePort))
                .expect(0);
        List<Map<String, Object>> nodes = JsonDocument.objects(JsonDocument.object(up.out()), "nodes");
        String address = "127.0.0.1:" + (basePort + 3 * FreePorts.PER_NODE);
        balance(address, nodes);
        List<Service> services = List.of(
                start("go", "examples/go/orders " + address),
                start("node", "examples/node/orders.js " + address),
                start("python", "examples/python/orders.py " + address));

        for (Service service : services) {
            awaitOrders(service.subscriber(), ORDERS_PER_PHASE);
            awaitOrders(service.worker(), ORDERS_PER_PHASE);
        }
        shell.bash("kill -9 " + nodes.get(0).get("pid")).expect(0);
        List<Integer> placed = services.stream()
                .map(service -> orders(service.producer()).size())
                .toList();
        for (int i = 0; i < services.size(); i++) {
            awaitOrders(services.get(i).producer(), placed.get(i) + ORDERS_PER_PHASE);
            kill(services.get(i).producer());
        }
        for (Service service : services) {
            check(service);
        }
    }

    /** Every connection goes to the first node that accepts it. */
    private void balance(String address, List<Map<String, Object>> nodes) throws IOException {
        StringBuilder config =
                new StringBuilder("""
        listen lograft
          mode tcp
          balance first
          option redispatch 1
          timeout connect 1s
          timeout client 1m
          timeout server 1m
        """).append("  bind ").append(address).append('\n');
        nodes.forEach(node ->
                config.append("  server node%s %s check\n".formatted(node.get("id"), node.get("clientAddress"))));
        run("/usr/sbin/haproxy -db -n 100 -f " + Files.writeString(directory.resolve("haproxy.cfg"), config));
    }

    private Service start(String topic, String program) throws IOException, InterruptedException {
        shell.lograft("topic", "create", topic, "--partitions", "3").expect(0);
        String command = program + " " + topic;
        return new Service(
                topic, run(command + " place < <(seq 1000000)"), run(command + " bill"), run(command + " ship"));
    }

    /** The order that its producer was sending when it was killed may or may not be stored. */
    private void check(Service service) throws IOException, InterruptedException {
        int placed = orders(service.producer()).size();
        List<Integer> stored = shell.lograft("consume", service.topic(), "--from-beginning", "--exit-at-end")
                .expect(0)
                .out()
                .lines()
                .map(Integer::valueOf)
                .filter(order -> order != placed + 1)
                .sorted()
                .toList();
        assertEquals(IntStream.rangeClosed(1, placed).boxed().toList(), stored, service.topic());
        for (Running consumer : List.of(service.subscriber(), service.worker())) {
            awaitOrders(consumer, placed);
        }
    }

    /** Waits for each of the orders from 1 to this one. */
    private static void awaitOrders(Running process, int last) {
        await().atMost(LIMIT)
                .failFast(() -> assertTrue(ProcessHandle.of(process.pid()).isPresent(), process::errSoFar))
                .untilAsserted(() -> {
                    Set<Integer> seen = orders(process);
                    assertEquals(
                            List.of(),
                            IntStream.rangeClosed(1, last)
                                    .filter(order -> !seen.contains(order))
                                    .limit(10)
                                    .boxed()
                                    .toList(),
                            process::errSoFar);
                });
    }

    private static Set<Integer> orders(Running process) {
        String out = process.outSoFar();
        return out.substring(0, out.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> Integer.valueOf(line.substring(line.indexOf(' ') + 1)))
                .collect(Collectors.toSet());
    }

    private Running run(String command) throws IOException {
        Running process = shell.startBash("exec " + command);
        processes.add(process);
        return process;
    }

    private static void kill(Running process) {
        ProcessHandle.of(process.pid())
                .filter(ProcessHandle::destroyForcibly)
                .ifPresent(handle -> handle.onExit().join());
    }
}
