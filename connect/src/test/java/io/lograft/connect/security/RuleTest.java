package io.lograft.connect.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.connect.worker.LagResource;
import io.lograft.connect.worker.MetricsResource;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.runtime.rest.resources.ConnectorPluginsResource;
import org.apache.kafka.connect.runtime.rest.resources.ConnectorsResource;
import org.apache.kafka.connect.runtime.rest.resources.InternalConnectResource;
import org.apache.kafka.connect.runtime.rest.resources.LoggingResource;
import org.apache.kafka.connect.runtime.rest.resources.RootResource;
import org.junit.jupiter.api.Test;

final class RuleTest {
    /** A route that a new version of Kafka adds fails this test, so that its rule is a decision. */
    @Test
    void everyRouteHasItsRule() {
        String rules = Stream.of(
                        RootResource.class,
                        ConnectorsResource.class,
                        InternalConnectResource.class,
                        ConnectorPluginsResource.class,
                        LoggingResource.class,
                        MetricsResource.class,
                        LagResource.class,
                        LoginExtension.PropertyNames.class)
                .flatMap(resource -> Stream.of(resource.getMethods()).map(method -> Rule.route(resource, method)))
                .filter(route -> !route.startsWith(" "))
                .map(route -> Rule.of(route) + " " + route + "\n")
                .sorted()
                .collect(Collectors.joining());

        assertEquals("""
        ALTER DELETE /connectors/{connector}
        ALTER DELETE /connectors/{connector}/offsets
        ALTER GET /admin/loggers
        ALTER GET /admin/loggers/{logger}
        ALTER GET /connectors/{connector}
        ALTER GET /connectors/{connector}/config
        ALTER GET /connectors/{connector}/offsets
        ALTER GET /connectors/{connector}/tasks
        ALTER GET /lograft/security-properties
        ALTER PATCH /connectors/{connector}/config
        ALTER PATCH /connectors/{connector}/offsets
        ALTER POST /connectors
        ALTER POST /connectors/{connector}/restart
        ALTER POST /connectors/{connector}/tasks/{task}/restart
        ALTER PUT /admin/loggers/{logger}
        ALTER PUT /connector-plugins/{pluginName}/config/validate
        ALTER PUT /connectors/{connector}/config
        ALTER PUT /connectors/{connector}/pause
        ALTER PUT /connectors/{connector}/resume
        ALTER PUT /connectors/{connector}/stop
        ALTER PUT /connectors/{connector}/topics/reset
        ANYONE GET /health
        DESCRIBE GET /
        DESCRIBE GET /connector-plugins
        DESCRIBE GET /connector-plugins/{pluginName}/config
        DESCRIBE GET /connectors
        DESCRIBE GET /connectors/{connector}/status
        DESCRIBE GET /connectors/{connector}/tasks/{task}/status
        DESCRIBE GET /connectors/{connector}/topics
        DESCRIBE GET /lograft/connectors/{name}/lag
        DESCRIBE GET /metrics
        WORKER POST /connectors/{connector}/tasks
        WORKER PUT /connectors/{connector}/fence
        """, rules);
    }
}
