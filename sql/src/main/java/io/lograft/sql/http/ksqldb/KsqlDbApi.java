package io.lograft.sql.http.ksqldb;

import static io.lograft.sql.connector.Clients.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.base.text.Values;
import io.lograft.sql.engine.Session;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.http.exchange.Exchange;
import io.lograft.sql.http.exchange.Refusal;
import io.lograft.sql.statement.Services;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.util.Optional;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.KafkaException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;

/** The table of ksqlDB's routes, and the small ones among them. The caller has checked the login. Thread-safe. */
public final class KsqlDbApi {

    /** Clients choose their requests by this, so it is the version of the API and not Lograft's. */
    private static final String VERSION = "0.29.0";

    private static final String PATHS =
            "/(ksql|query|query-stream|close-query|inserts-stream|info|healthcheck|status|is_valid_property|clusterStatus|ws)(/.*)?";
    private static final int CLUSTER_LIMIT_MS = 5_000;

    private final Services services;
    private final ScriptRoute scripts;

    public KsqlDbApi(Services services) {
        this.services = services;
        scripts = new ScriptRoute(services);
    }

    public static boolean serves(String path) {
        return path.matches(PATHS);
    }

    /** The body of a response with this status. */
    public static Object error(Refusal refusal) {
        return Wire.error(refusal.status, String.valueOf(refusal.getMessage()));
    }

    public void handle(String method, String path, Exchange exchange) throws IOException, Refusal {
        // ksqlDB takes any type, and curl's default is that of a form. Only this one lets a form on a web page carry
        // JSON.
        if (exchange.mediaTypes(HttpHeader.CONTENT_TYPE).startsWith("text/plain")) {
            throw new Refusal(HttpStatus.UNSUPPORTED_MEDIA_TYPE_415, "send Content-Type: application/json");
        }
        String[] parts = path.split("/", 3);
        String parameter = parts.length > 2 ? parts[2] : "";
        switch (method + " /" + parts[1] + (parameter.isEmpty() ? "" : "/*")) {
            case "POST /ksql" -> scripts.run(exchange);
            case "POST /query" -> new QueryRoute(services, exchange, false).run();
            case "POST /query-stream" -> new QueryRoute(services, exchange, true).run();
            case "POST /inserts-stream" -> new InsertsRoute(services, exchange).run();
            case "POST /close-query" -> close(exchange);
            case "GET /info" -> info(exchange);
            case "GET /healthcheck" -> health(exchange);
            case "GET /status/*" -> scripts.status(exchange, parameter);
            case "GET /is_valid_property/*" -> property(exchange, Session.name(parameter));
            default ->
                throw new Refusal(
                        HttpStatus.NOT_FOUND_404,
                        method + " " + Values.shown(path) + " is not supported; docs/sql/server.md lists the routes");
        }
    }

    private void close(Exchange exchange) throws IOException, Refusal {
        String id = Arguments.parse(exchange.body()).text("queryId");
        TransientQueries.Query query = services.transients()
                .find(id)
                .orElseThrow(() -> Arguments.invalid("no push or bounded query has the ID " + Values.shown(id)));
        exchange.access().requireManages(id, query.owner());
        query.closeByClient();
        exchange.respond(HttpStatus.OK_200, Wire.JSON);
    }

    private void info(Exchange exchange) throws IOException, Refusal {
        ObjectNode info = Wire.object();
        info.putObject("KsqlServerInfo")
                .put("version", VERSION)
                .put(
                        "kafkaClusterId",
                        clusterId()
                                .orElseThrow(() -> new Refusal(
                                        HttpStatus.SERVICE_UNAVAILABLE_503,
                                        "the cluster does not respond; see `lograft cluster health`")))
                .put("ksqlServiceId", services.settings().serviceId())
                .put("serverStatus", "RUNNING");
        Wire.send(exchange, HttpStatus.OK_200, info);
    }

    private void health(Exchange exchange) throws IOException {
        boolean kafka = clusterId().isPresent();
        boolean metastore = services.metastore().isOwner();
        ObjectNode health = Wire.object().put("isHealthy", kafka && metastore);
        ObjectNode details = health.putObject("details");
        details.putObject("metastore").put("isHealthy", metastore);
        details.putObject("kafka").put("isHealthy", kafka);
        Wire.send(exchange, kafka && metastore ? HttpStatus.OK_200 : HttpStatus.SERVICE_UNAVAILABLE_503, health);
    }

    private Optional<String> clusterId() {
        try {
            return Optional.of(await(services.topics()
                    .admin()
                    .describeCluster(new DescribeClusterOptions().timeoutMs(CLUSTER_LIMIT_MS))
                    .clusterId()));
        } catch (KafkaException unreachable) {
            return Optional.empty();
        }
    }

    /** ksqlDB's shell asks this before SET. The value is checked with the first statement that uses it. */
    private static void property(Exchange exchange, String name) throws IOException, Refusal {
        try {
            var unused = Session.hasNoEffect(name) ? Session.NEW : Session.NEW.with(name, "");
        } catch (SqlError refused) {
            if (!String.valueOf(refused.getMessage()).startsWith(name + " must be ")) {
                throw Arguments.invalid(String.valueOf(refused.getMessage()));
            }
        }
        Wire.send(exchange, HttpStatus.OK_200, true);
    }
}
