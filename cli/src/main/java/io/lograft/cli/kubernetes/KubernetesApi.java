package io.lograft.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.security.tls.KeyFile;
import io.lograft.service.command.JsonTrees;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Kubernetes' REST API, within the namespace of the pod that this process runs in. */
final class KubernetesApi {
    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int NOT_FOUND = 404;

    private final HttpClient http;
    private final String server;
    private final String namespace;

    private KubernetesApi(HttpClient http, String server, String namespace) {
        this.http = http;
        this.server = server;
        this.namespace = namespace;
    }

    static KubernetesApi ofPod() throws IOException, GeneralSecurityException {
        String host = System.getenv("KUBERNETES_SERVICE_HOST");
        if (host == null || Files.notExists(ACCOUNT)) {
            throw new IOException("KUBERNETES_SERVICE_HOST or " + ACCOUNT
                    + " is missing; run this command in the Helm chart's admin pod");
        }
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        for (X509Certificate certificate : KeyFile.of(ACCOUNT.resolve("ca.crt")).certificates()) {
            trusted.setCertificateEntry("ca-" + trusted.size(), certificate);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return new KubernetesApi(
                HttpClient.newBuilder()
                        // With HTTP/2, a request that times out leaves a dead connection in use.
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(tls)
                        .connectTimeout(TIMEOUT)
                        .build(),
                "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                        + System.getenv("KUBERNETES_SERVICE_PORT"),
                Files.readString(ACCOUNT.resolve("namespace")).strip());
    }

    /** @param object such as {@code pods/lograft-0} */
    Optional<JsonNode> find(String object) throws IOException, InterruptedException {
        HttpResponse<String> response = send("GET", object, "");
        return response.statusCode() == NOT_FOUND ? Optional.empty() : Optional.of(body(response));
    }

    JsonNode get(String object) throws IOException, InterruptedException {
        return body(send("GET", object, ""));
    }

    /** A {@code PATCH} is a JSON merge patch. */
    void change(String method, String object, Map<String, ?> request) throws IOException, InterruptedException {
        body(send(method, object, JsonTrees.compact(request)));
    }

    private HttpResponse<String> send(String method, String object, String body)
            throws IOException, InterruptedException {
        String group = switch (object.substring(0, object.indexOf('/'))) {
            case "statefulsets" -> "/apis/apps/v1";
            case "poddisruptionbudgets" -> "/apis/policy/v1";
            default -> "/api/v1";
        };
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(server + group + "/namespaces/" + namespace + "/" + object))
                .timeout(TIMEOUT)
                // The kubelet rotates the token.
                .header(
                        "Authorization",
                        "Bearer " + Files.readString(ACCOUNT.resolve("token")).strip())
                .header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException unreachable) {
            throw new IOException("Kubernetes' API at " + server + " does not respond: " + unreachable, unreachable);
        }
    }

    private static JsonNode body(HttpResponse<String> response) throws IOException {
        String body = response.body();
        if (response.statusCode() / 100 != 2) {
            throw new IOException("Kubernetes refused " + response.request().method() + " "
                    + response.uri().getPath()
                    + " with status " + response.statusCode() + ": "
                    + (body.startsWith("{")
                            ? JsonTrees.parse(body).path("message").asText()
                            : body.strip()));
        }
        return JsonTrees.parse(body);
    }
}
