package io.lograft.connect.worker;

import io.lograft.base.Version;
import io.lograft.connect.security.BrowserFilter;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;

/** Adds {@link BrowserFilter}, {@link MetricsResource} and {@link LagResource} to the worker's REST API. */
public final class MonitoringExtension implements ConnectRestExtension {
    /** Jersey wrongly warns that it ignores a resource that is registered as an instance. */
    private static final Logger PROVIDERS = Logger.getLogger("org.glassfish.jersey.internal.inject.Providers");

    private final Map<String, Object> clientProperties = new HashMap<>();
    private BrowserFilter browsers = new BrowserFilter(Map.of());

    @Override
    public void configure(Map<String, ?> worker) {
        browsers = new BrowserFilter(worker);
        clientProperties.putAll(worker);
        clientProperties.keySet().retainAll(AdminClientConfig.configNames());
        clientProperties.keySet().removeAll(Set.of("client.id", "config.providers"));
        clientProperties.putAll(Map.of("request.timeout.ms", "5000", "default.api.timeout.ms", "15000"));
    }

    @Override
    public void register(ConnectRestExtensionContext context) {
        PROVIDERS.setLevel(Level.SEVERE);
        context.configurable().register(browsers);
        context.configurable().register(new MetricsResource());
        context.configurable().register(new LagResource(context.clusterState(), clientProperties));
    }

    @Override
    public String version() {
        return Version.current();
    }

    @Override
    public void close() {
        // The resources hold nothing between requests.
    }
}
