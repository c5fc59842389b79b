package io.lograft.distribution;

import io.lograft.testkit.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A real Prometheus in a hurry, with the configuration that {@code lograft up} wrote: it looks every second, and where a rule
 * waits for minutes it waits for seconds, at least five: a page may come late on a busy machine.
 */
final class PrometheusProcess {
    private static final Pattern RULES = Pattern.compile("rule_files:\\n {2}- '(.*)'");
    private static final Pattern TIMES = Pattern.compile("(for: |\\[|_seconds\\)? > )(\\d+)([smh]?)");
    private static final Map<String, Integer> UNIT_SECONDS = Map.of("", 1, "s", 1, "m", 60, "h", 3_600);

    private final ChildProcess process;
    private final int port;
    private final Path log;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(1)).build();

    /** @param directory for its files; {@code configuration} stays as it is */
    PrometheusProcess(Path directory, Path configuration, int port) throws IOException {
        this.port = port;
        this.log = directory.resolve("prometheus.log");
        String written = Files.readString(configuration);
        Path rules = directory.resolve("alerts.yml");
        Files.writeString(
                rules,
                hurried(Files.readString(Path.of(RULES.matcher(written)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1)))));
        Path hurried = directory.resolve("prometheus.yml");
        Files.writeString(
                hurried,
                RULES.matcher(written.replaceAll("_interval: \\w+", "_interval: 1s"))
                        .replaceFirst("rule_files:\n  - '" + rules + "'"));
        this.process = new ChildProcess(
                List.of(
                        "prometheus",
                        "--config.file=" + hurried,
                        "--storage.tsdb.path=" + directory.resolve("data"),
                        "--web.listen-address=127.0.0.1:" + port,
                        "--log.level=warn"),
                log);
    }

    private static String hurried(String rules) {
        return TIMES.matcher(rules).replaceAll(PrometheusProcess::hurried);
    }

    /** Ranges stay wide enough for three looks at the lag of consumer groups, which come every ten seconds. */
    private static String hurried(MatchResult time) {
        int seconds = Integer.parseInt(time.group(2)) * UNIT_SECONDS.get(time.group(3));
        return switch (time.group(1)) {
            case "[" -> "[" + Math.max(30, seconds / 60) + "s";
            case "for: " -> "for: " + Math.max(5, seconds / 60) + "s";
            default -> time.group(1) + seconds / 60;
        };
    }

    /** Names of all series that it has. */
    Set<String> names() {
        return new TreeSet<>(strings(get("label/__name__/values")));
    }

    /** Names of the alerts that fire. */
    Set<String> firing() {
        String query =
                URLEncoder.encode("count by (alertname) (ALERTS{alertstate=\"firing\"})", StandardCharsets.UTF_8);
        Set<String> names = new TreeSet<>();
        if (get("query?query=" + query).get("data") instanceof Map<?, ?> data) {
            for (Object sample : (List<?>) data.get("result")) {
                Map<?, ?> metric = (Map<?, ?>) ((Map<?, ?>) sample).get("metric");
                names.add((String) metric.get("alertname"));
            }
        }
        return names;
    }

    /** Whether the query is valid and returns a series. */
    boolean hasData(String query) {
        return get("query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))
                                .get("data")
                        instanceof Map<?, ?> data
                && !((List<?>) data.get("result")).isEmpty();
    }

    private static List<String> strings(Map<String, Object> answer) {
        return answer.get("data") instanceof List<?> data
                ? data.stream().map(String.class::cast).toList()
                : List.of();
    }

    /** Empty if it does not answer. */
    private Map<String, Object> get(String path) {
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/" + path))
                    .timeout(Duration.ofSeconds(5))
                    .build();
            return JsonDocument.object(
                    http.send(request, HttpResponse.BodyHandlers.ofString()).body());
        } catch (IOException noAnswer) {
            return Map.of();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Map.of();
        }
    }

    String log() {
        try {
            return Files.readString(log);
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }

    void stop() {
        process.close();
    }
}
