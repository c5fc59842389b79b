package io.lograft.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.cli.credentials.CertificateDirectory;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.service.command.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft kubernetes certificates}. */
@Command(
        name = "certificates",
        description = {
            "Fill the chart's empty Secrets with a CA and its certificates, valid for ten years.",
            "The CA is never replaced, and a certificate only if it lacks a host."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft kubernetes certificates lograft --node-hosts lograft,localhost --user admin"})
public final class FillSecrets implements Callable<Integer> {
    private static final String CA = "ca.pem";
    private static final String CA_KEY = "ca.key";
    private static final String HOSTS = "hosts";

    @Parameters(paramLabel = "NAME", description = "The prefix of the Secrets: NAME-ca, NAME-tls and NAME-USER.")
    private String name = "";

    @Option(
            names = "--node-hosts",
            required = true,
            split = ",",
            paramLabel = "HOST",
            description = "The hosts of the nodes' certificate.")
    private List<String> nodeHosts = new ArrayList<>();

    @Option(names = "--user", paramLabel = "USER", description = "Issue a client certificate. May be repeated.")
    private List<String> users = new ArrayList<>();

    @Option(
            names = "--service",
            paramLabel = "USER=HOST,...",
            description = "Issue a client certificate, and a server certificate for these hosts. May be repeated.")
    private Map<String, String> services = new LinkedHashMap<>();

    @Override
    public Integer call() throws Exception {
        KubernetesApi api = KubernetesApi.ofPod();
        CertificateDirectory files = new CertificateDirectory(Files.createTempDirectory("lograft-tls"));
        CertificateAuthority ca = authority(api, files);
        Secret nodes = Secret.read(api, name + "-tls");
        Set<String> hosts = hosts(nodes, nodeHosts);
        if (!nodes.text(HOSTS).equals(String.join(",", hosts))) {
            files.issueNode(ca, name, hosts, CertificateDirectory.CA_VALIDITY);
            nodes.write(
                    api,
                    Map.of(
                            CA,
                            Files.readString(files.caFile()),
                            "node.pem",
                            Files.readString(files.nodeFile(name)),
                            HOSTS,
                            String.join(",", hosts)));
        }
        for (String user :
                Stream.concat(users.stream(), services.keySet().stream()).toList()) {
            fill(api, files, ca, user);
        }
        return ExitCode.DONE;
    }

    private CertificateAuthority authority(KubernetesApi api, CertificateDirectory files)
            throws IOException, InterruptedException {
        Secret secret = Secret.read(api, name + "-ca");
        if (!secret.text(CA_KEY).isEmpty()) {
            Files.writeString(files.caFile(), secret.text(CA));
            Files.writeString(files.caKeyFile(), secret.text(CA_KEY));
            return files.loadCa();
        }
        if (!Secret.read(api, name + "-tls").object().path("data").isEmpty()) {
            throw new IOException("the Secret " + name + "-tls has a certificate, but " + secret.name()
                    + " has no CA, and the nodes would not trust a new one; restore its " + CA + " and " + CA_KEY
                    + ", or set tls.source=existing");
        }
        CertificateAuthority ca = files.createCa();
        secret.write(api, Map.of(CA, Files.readString(files.caFile()), CA_KEY, Files.readString(files.caKeyFile())));
        return ca;
    }

    private void fill(KubernetesApi api, CertificateDirectory files, CertificateAuthority ca, String user)
            throws IOException, InterruptedException {
        Secret secret = Secret.read(api, name + "-" + user);
        Map<String, String> data = new HashMap<>();
        if (secret.text(CA).isEmpty()) {
            files.issueClient(ca, user, CertificateDirectory.CA_VALIDITY);
            data.put(CA, Files.readString(files.caFile()));
            data.put(user + ".pem", Files.readString(files.clientFile(user)));
            data.put("client.properties", Files.readString(files.clientConfig(user)));
        }
        String wanted = services.get(user);
        if (wanted != null) {
            Set<String> hosts = hosts(secret, List.of(wanted.split(",", -1)));
            if (!secret.text(HOSTS).equals(String.join(",", hosts))) {
                files.issueService(ca, secret.name(), hosts, CertificateDirectory.CA_VALIDITY);
                data.put("service.pem", Files.readString(files.serviceFile(secret.name())));
                data.put(HOSTS, String.join(",", hosts));
            }
        }
        if (!data.isEmpty()) {
            secret.write(api, data);
        }
    }

    /** Earlier hosts stay, because pods advertise them until they are replaced. */
    private static Set<String> hosts(Secret secret, List<String> wanted) {
        Set<String> hosts = new TreeSet<>(wanted);
        hosts.addAll(List.of(secret.text(HOSTS).split(",", -1)));
        hosts.remove("");
        return hosts;
    }

    private record Secret(String name, JsonNode object) {
        static Secret read(KubernetesApi api, String name) throws IOException, InterruptedException {
            return new Secret(name, api.get("secrets/" + name));
        }

        /** Empty if the key is missing. */
        String text(String key) {
            return new String(
                    Base64.getDecoder().decode(object.path("data").path(key).asText()), StandardCharsets.UTF_8);
        }

        /** Fails if the Secret has changed since it was read, so that two runs cannot create two CAs. */
        void write(KubernetesApi api, Map<String, String> data) throws IOException, InterruptedException {
            api.change(
                    "PATCH",
                    "secrets/" + name,
                    Map.of(
                            "metadata",
                            Map.of(
                                    "resourceVersion",
                                    object.at("/metadata/resourceVersion").asText()),
                            // Otherwise `helm upgrade --force-replace` would erase the CA.
                            "immutable",
                            data.containsKey(CA_KEY),
                            "stringData",
                            data));
            System.out.println("wrote " + String.join(", ", new TreeSet<>(data.keySet())) + " to the Secret " + name);
        }
    }
}
