package io.lograft.connect.security;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who may use a route of the REST API. */
enum Rule {
    ANYONE,
    /** Kafka itself checks the signature, made with the workers' session key. */
    WORKER,
    DESCRIBE,
    ALTER;

    private static final Map<String, Rule> ROUTES = Map.ofEntries(
            Map.entry("GET /health", ANYONE),
            Map.entry("POST /connectors/{connector}/tasks", WORKER),
            Map.entry("PUT /connectors/{connector}/fence", WORKER),
            Map.entry("GET /", DESCRIBE),
            Map.entry("GET /metrics", DESCRIBE),
            Map.entry("GET /connectors", DESCRIBE),
            Map.entry("GET /connectors/{connector}/status", DESCRIBE),
            Map.entry("GET /connectors/{connector}/tasks/{task}/status", DESCRIBE),
            Map.entry("GET /connectors/{connector}/topics", DESCRIBE),
            Map.entry("GET /connector-plugins", DESCRIBE),
            Map.entry("GET /connector-plugins/{pluginName}/config", DESCRIBE),
            Map.entry("GET /lograft/connectors/{name}/lag", DESCRIBE));

    /** Every route that is not listed needs Alter, including those of later Kafka versions and of other extensions. */
    static Rule of(String route) {
        return ROUTES.getOrDefault(route, ALTER);
    }

    /** The HTTP method and the path template of a resource method. */
    static String route(Class<?> resource, Method method) {
        String verb = Stream.of(method.getAnnotations())
                .flatMap(annotation ->
                        Stream.ofNullable(annotation.annotationType().getAnnotation(HttpMethod.class)))
                .map(HttpMethod::value)
                .collect(Collectors.joining());
        return verb + " /"
                + Stream.of(resource.getAnnotation(Path.class), method.getAnnotation(Path.class))
                        .filter(Objects::nonNull)
                        .flatMap(path -> Stream.of(path.value().split("/", -1)))
                        .filter(segment -> !segment.isEmpty())
                        .collect(Collectors.joining("/"));
    }
}
