package io.lograft.connect.security;

import io.lograft.base.text.Values;
import io.lograft.security.tls.Tls;
import io.lograft.service.access.Forwarders;
import io.lograft.service.access.Logins;
import io.lograft.service.access.ServiceConnections;
import io.lograft.service.access.ServiceTls;
import io.lograft.service.command.CommandConfig;
import java.security.Security;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.runtime.rest.RestServer;
import org.eclipse.jetty.ee10.servlet.ServletHandler;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.http.UriCompliance.Violation;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;

/** Completes and checks a worker's security properties. */
public final class SecureWorker {
    private static final List<String> CLIENTS = List.of("producer.", "consumer.", "admin.");

    private SecureWorker() {}

    /** Throws {@code ConfigException} for properties that would leave the REST API open, or expose passwords. */
    public static void configureLogins(Map<String, String> properties) {
        var unused = Forwarders.subjects(properties);
        if (Logins.areRequired(properties)) {
            requireProtectedApi(properties);
            shareLogin(properties);
            append(properties, "rest.extension.classes", LoginExtension.class.getName());
        }
    }

    /** As {@link #configureLogins}, and loads the certificate. */
    public static void configure(Map<String, String> properties) {
        configureLogins(properties);
        ServiceTls.watch(properties).ifPresent(tls -> {
            boolean anyHost = properties
                    .getOrDefault("listeners.https.ssl.endpoint.identification.algorithm", "https")
                    .isBlank();
            Tls own = anyHost ? tls.withoutHostVerification() : tls;
            // The cluster verifies the certificates of callers, unless the operator has asked the worker to.
            boolean byCluster = Logins.areRequired(properties)
                    && properties.putIfAbsent("listeners.https.ssl.client.auth", "requested") == null;
            Security.addProvider(new TlsProvider(byCluster ? own.contextWithUnverifiedClients() : own.context(), own));
            properties.put("listeners.https.ssl.provider", TlsProvider.NAME);
            properties.put("listeners.https.ssl.protocol", "TLS");
            properties.put("listeners.https.ssl.cipher.suites", String.join(",", tls.cipherSuites()));
        });
    }

    /** Jetty would refuse probes and scrapers, which call a worker by an address that its certificate does not name. */
    public static void acceptAnyHostHeader(RestServer rest) {
        // An unused connector is Kafka's only way to its server.
        for (Connector connector :
                rest.createConnector("http://127.0.0.1:0").getServer().getConnectors()) {
            SecureRequestCustomizer tls = connector
                    .getConnectionFactory(HttpConnectionFactory.class)
                    .getHttpConfiguration()
                    .getCustomizer(SecureRequestCustomizer.class);
            if (tls != null) {
                tls.setSniHostCheck(false);
            }
        }
    }

    /** Kafka's API creates connectors with a slash in their name, and Jetty would refuse every path that names one. */
    public static void acceptEncodedSlashes(RestServer rest) {
        Server server = rest.createConnector("http://127.0.0.1:0").getServer();
        for (Connector connector : server.getConnectors()) {
            connector
                    .getConnectionFactory(HttpConnectionFactory.class)
                    .getHttpConfiguration()
                    .setUriCompliance(UriCompliance.DEFAULT.with(
                            "names", Violation.AMBIGUOUS_PATH_SEPARATOR, Violation.AMBIGUOUS_PATH_ENCODING));
        }
        server.getDescendants(ServletHandler.class).forEach(servlets -> servlets.setDecodeAmbiguousURIs(true));
    }

    private static void requireProtectedApi(Map<String, String> properties) {
        for (String listener : properties.getOrDefault("listeners", "").split(",", -1)) {
            String url = listener.strip().toLowerCase(Locale.ROOT);
            if (url.startsWith("https://")) {
                if (!properties.containsKey(ServiceTls.CERTIFICATE)
                        && !properties.containsKey("listeners.https.ssl.keystore.location")) {
                    throw new ConfigException("listeners has " + url + ", but no certificate; set tls.certificate");
                }
            } else if (!ServiceConnections.isLoopback(url.replaceAll("^http://|:[0-9]+$", ""))) {
                throw new ConfigException("listeners has " + Values.shown(url)
                        + ", where passwords would arrive unencrypted; use https:// and set tls.certificate");
            }
        }
        if (!properties.getOrDefault("admin.listeners", "").isBlank()) {
            throw new ConfigException("admin.listeners cannot require a login; remove it");
        }
        if (!properties.getOrDefault("connect.protocol", "sessioned").strip().equalsIgnoreCase("sessioned")) {
            throw new ConfigException("with this connect.protocol, requests between workers are not signed; remove it");
        }
    }

    /** Kafka gives the worker's own settings only to its internal clients. */
    private static void shareLogin(Map<String, String> properties) {
        new TreeMap<>(properties).forEach((name, value) -> {
            if (CommandConfig.isSecuritySetting(name)) {
                CLIENTS.forEach(client -> properties.putIfAbsent(client + name, value));
                properties.put("config.providers.worker.param." + name, value);
            }
        });
        append(properties, "config.providers", "worker");
        properties.put("config.providers.worker.class", WorkerConfigProvider.class.getName());
    }

    private static void append(Map<String, String> properties, String list, String element) {
        properties.merge(list, element, (others, added) -> others.isBlank() ? added : others + "," + added);
    }
}
