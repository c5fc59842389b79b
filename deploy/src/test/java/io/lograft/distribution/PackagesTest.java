package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.server.options.NamedListener;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.OptionsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** The files for systemd, Docker and Kubernetes configure nodes that start, and name the ports that these have. */
final class PackagesTest {
    private static final Path DISTRIBUTION = Path.of("src/main/dist");
    private static final Path DOCKERFILE = DISTRIBUTION.resolve("docker/Dockerfile");
    private static final Path COMPOSE = DISTRIBUTION.resolve("docker/compose.yaml");
    private static final Path MANIFESTS = DISTRIBUTION.resolve("kubernetes/lograft.yaml");
    private static final List<String> NODES = List.of("lograft-1", "lograft-2", "lograft-3");

    @TempDir
    private Path directory;

    private Path manifests = MANIFESTS;

    /** What a node makes of these; fails with all its complaints. */
    private static NodeOptions options(Path file, Map<String, String> environment) throws OptionsException {
        NodeOptions options = NodeOptions.read(file, environment, List.of(), Path.of("/"));
        assertEquals(List.of(), options.ignoredVariables(), "variables that set no option");
        return options;
    }

    /** What the image sets, whoever runs it. */
    private static Map<String, String> ofImage() throws IOException {
        Map<String, String> environment = new TreeMap<>();
        Matcher variable =
                Pattern.compile("(?m)^(?:ENV| ) +(LOGRAFT_\\w+)=(\\S+)").matcher(Files.readString(DOCKERFILE));
        while (variable.find()) {
            environment.put(variable.group(1), variable.group(2));
        }
        assertEquals(2, environment.size(), environment::toString);
        return environment;
    }

    @Test
    void systemdsNodeStarts() throws OptionsException {
        NodeOptions options = options(DISTRIBUTION.resolve("systemd/node.properties"), Map.of());
        assertEquals(3, options.voters().ids().size());
        assertEquals(Path.of("/var/lib/lograft"), options.dataDir(), "the unit's StateDirectory");
    }

    @Test
    void systemdsSecureNodeStarts() throws OptionsException {
        NodeOptions options = options(DISTRIBUTION.resolve("systemd/node-secure.properties"), Map.of());
        assertEquals(3, options.voters().ids().size());
        assertEquals(Path.of("/var/lib/lograft"), options.dataDir());
    }

    @Test
    void composesSecureNodesStartWithMountedCertificates() throws IOException, OptionsException {
        Map<?, ?> plain = new Yaml().load(Files.readString(COMPOSE));
        Map<?, ?> secure = new Yaml().load(Files.readString(COMPOSE.resolveSibling("compose-secure.yaml")));
        for (String name : NODES) {
            Map<String, String> environment = ofImage();
            environment.putAll(at(plain, "services", name, "environment"));
            environment.putAll(at(secure, "services", name, "environment"));
            assertEquals(
                    "0.0.0.0",
                    options(null, environment).namedListeners().get(0).bind().host());
            assertEquals("false", environment.get("LOGRAFT_ALLOW_PLAINTEXT"));
            assertEquals("../tls/ca.pem", mounted(secure, name, environment.get("LOGRAFT_TLS_CA")));
            assertEquals(
                    "../tls/nodes/" + name + ".pem", mounted(secure, name, environment.get("LOGRAFT_TLS_CERTIFICATE")));
        }
        Path config = COMPOSE.resolveSibling(mounted(secure, "prometheus", "/etc/prometheus/prometheus.yml"));
        List<Map<?, ?>> jobs = at(new Yaml().load(Files.readString(config)), "scrape_configs");
        assertEquals("https", jobs.get(0).get("scheme"));
        assertEquals("../tls/ca.pem", mounted(secure, "prometheus", at(jobs.get(0), "tls_config", "ca_file")));
        assertEquals(
                "../tls/clients/prometheus.pem",
                mounted(secure, "prometheus", at(jobs.get(0), "tls_config", "cert_file")));
    }

    /** The host's path of a file in a service's container. */
    private static String mounted(Map<?, ?> compose, String service, String file) {
        List<String> volumes = at(compose, "services", service, "volumes");
        return volumes.stream()
                .map(volume -> volume.split(":", -1))
                .filter(parts -> file.startsWith(parts[1]))
                .map(parts -> parts[0] + file.substring(parts[1].length()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(file + " is not mounted in " + service));
    }

    @Test
    void theSampleConfigurationsStart() throws OptionsException {
        for (String sample : List.of("node", "server-0", "server-1")) {
            options(DISTRIBUTION.resolve("conf").resolve(sample + ".properties"), Map.of());
        }
    }

    @Test
    void composesNodesStartAndPublishTheirClientPorts() throws IOException, OptionsException {
        Map<?, ?> services = (Map<?, ?>) ((Map<?, ?>) new Yaml().load(Files.readString(COMPOSE))).get("services");
        for (String name : NODES) {
            Map<?, ?> service = (Map<?, ?>) services.get(name);
            Map<String, String> environment = ofImage();
            ((Map<?, ?>) service.get("environment"))
                    .forEach((variable, value) -> environment.put((String) variable, (String) value));
            NodeOptions options = options(null, environment);
            int port = options.clientPort();
            assertEquals(name, options.clientAddress().host());
            NamedListener host = options.namedListeners().get(0);
            assertEquals("127.0.0.1:" + port, host.advertised().toString());
            assertEquals("0.0.0.0", host.bind().host());
            assertEquals(List.of(host.advertised() + ":" + host.bind().port()), service.get("ports"));
            assertEquals(9095, options.httpPort(), "where prometheus.yml looks");
            assertEquals(name.equals(NODES.get(0)), service.containsKey("build"), "one builds the image for all");
        }
    }

    /** The guides create keys in the build context. Only BuildKit reads an ignore file that is named after the Dockerfile. */
    @Test
    void noBuilderCopiesKeysIntoTheImage() throws IOException {
        List<String> sources = Pattern.compile("(?m)^COPY (?!--from)(.+) \\S+$")
                .matcher(Files.readString(DOCKERFILE))
                .results()
                .flatMap(copy -> Stream.of(copy.group(1).split(" ", -1)))
                .toList();

        assertTrue(
                sources.containsAll(List.of("bin", "conf", "lib", "services", "docker/health.sh")), sources::toString);
        assertEquals(
                List.of(),
                sources.stream()
                        .filter(source -> source.matches("\\./?|.*\\*.*|tls.*|docker"))
                        .toList());
        assertTrue(
                Files.readAllLines(DISTRIBUTION.resolve(".dockerignore")).containsAll(List.of("**/tls", "**/*.pem")));
    }

    @Test
    void theImageNamesItsPorts() throws IOException, OptionsException {
        NodeOptions options = options(null, Map.of());
        assertTrue(Files.readString(DOCKERFILE)
                .contains("EXPOSE " + options.clientPort() + " " + options.nodePort() + " " + options.raftPort() + " "
                        + options.httpPort()));
    }

    private static List<Map<?, ?>> manifests(Path file) throws IOException {
        List<Map<?, ?>> manifests = new ArrayList<>();
        new Yaml().loadAll(Files.readString(file)).forEach(manifest -> manifests.add((Map<?, ?>) manifest));
        return manifests;
    }

    @ParameterizedTest
    @ValueSource(strings = {"lograft.yaml", "lograft-secure.yaml"})
    void everyPodStartsAsANodeThatTheOthersExpect(String file) throws IOException, OptionsException {
        manifests = MANIFESTS.resolveSibling(file);
        Path config = directory.resolve("node.properties");
        Files.writeString(config, at(manifest("ConfigMap", "lograft"), "data", "node.properties"));
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            Map<String, String> environment = ofImage();
            environment.putAll(ofPod(ordinal));
            NodeOptions options = options(config, environment);
            assertEquals(ordinal, options.nodeId().value());
            assertEquals(
                    "lograft-" + ordinal + ".lograft-nodes.shop.svc",
                    options.clientAddress().host());
            assertEquals(
                    "lograft-" + ordinal + ".lograft-nodes",
                    options.voters().find(ordinal).orElseThrow().raft().host());
            assertEquals(ports(options), containerPorts());
        }
    }

    /** The container's environment as Kubernetes makes it for this pod, in a namespace called shop. */
    private Map<String, String> ofPod(int ordinal) throws IOException {
        Map<String, String> fields = Map.of(
                "metadata.labels['apps.kubernetes.io/pod-index']", "" + ordinal,
                "metadata.labels['topology.kubernetes.io/zone']", "",
                "metadata.namespace", "shop");
        Map<String, String> all = new HashMap<>();
        List<Map<?, ?>> variables = at(container(), "env");
        for (Map<?, ?> variable : variables) {
            String value = variable.containsKey("value")
                    ? (String) variable.get("value")
                    : fields.get(PackagesTest.<String>at(variable, "valueFrom", "fieldRef", "fieldPath"));
            for (Map.Entry<String, String> earlier : all.entrySet()) {
                value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
            }
            all.put((String) variable.get("name"), value);
        }
        return all;
    }

    private static Map<String, Integer> ports(NodeOptions options) {
        return Map.of(
                "client", options.clientPort(),
                "node", options.nodePort(),
                "raft", options.raftPort(),
                "http", options.httpPort());
    }

    private Map<String, Integer> containerPorts() throws IOException {
        Map<String, Integer> ports = new HashMap<>();
        List<Map<?, ?>> declared = at(container(), "ports");
        declared.forEach(port -> ports.put((String) port.get("name"), (Integer) port.get("containerPort")));
        return ports;
    }

    @Test
    void servicesAndPoliciesNameThePodsPorts() throws IOException {
        List<Map<?, ?>> ports = at(manifest("Service", "lograft-nodes"), "spec", "ports");
        Map<String, Integer> served = new HashMap<>();
        ports.forEach(port -> served.put((String) port.get("name"), (Integer) port.get("port")));
        assertEquals(containerPorts(), served);
        List<Map<?, ?>> rules = at(manifest("NetworkPolicy", "lograft"), "spec", "ingress");
        List<List<?>> opened = new ArrayList<>();
        for (Map<?, ?> rule : rules) {
            assertTrue(rule.containsKey("from"), () -> "open to the world: " + rule);
            List<Map<?, ?>> open = at(rule, "ports");
            opened.add(open.stream().map(port -> port.get("port")).toList());
        }
        assertEquals(
                List.of(List.of("client"), List.of("node", "raft"), List.of("http")),
                opened,
                "for clients, for nodes, for Prometheus");
    }

    @ParameterizedTest
    @ValueSource(strings = {"servicemonitor.yaml", "servicemonitor-secure.yaml"})
    void prometheusOperatorFindsThePodsPages(String file) throws IOException {
        Map<?, ?> monitor = new Yaml().load(Files.readString(MANIFESTS.resolveSibling(file)));
        Map<?, ?> selected = at(monitor, "spec", "selector", "matchLabels");
        Map<?, ?> labels = at(manifest("Service", "lograft-nodes"), "metadata", "labels");
        assertEquals(selected, labels);
        List<Map<?, ?>> endpoints = at(monitor, "spec", "endpoints");
        assertEquals(
                List.of("http"),
                endpoints.stream().map(endpoint -> endpoint.get("port")).toList());
    }

    private Map<?, ?> container() throws IOException {
        List<Map<?, ?>> containers = at(manifest("StatefulSet", "lograft"), "spec", "template", "spec", "containers");
        return containers.get(0);
    }

    private Map<?, ?> manifest(String kind, String name) throws IOException {
        return manifests(manifests).stream()
                .filter(each -> kind.equals(each.get("kind")) && name.equals(at(each, "metadata", "name")))
                .findFirst()
                .orElseThrow();
    }

    @SuppressWarnings("unchecked")
    private static <T> T at(Map<?, ?> manifest, String... path) {
        Object found = manifest;
        for (String name : path) {
            found = ((Map<?, ?>) found).get(name);
        }
        return (T) found;
    }
}
