package io.lograft.connect.security;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** Resolves {@code ${worker:NAME}} to one of the worker's security properties, so that a connector need not store it. */
public final class WorkerConfigProvider implements ConfigProvider {
    private final Map<String, String> properties = new HashMap<>();

    @Override
    public void configure(Map<String, ?> parameters) {
        parameters.forEach((name, value) -> properties.put(name, String.valueOf(value)));
    }

    @Override
    public ConfigData get(String path) {
        return get(path, properties.keySet());
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
        Map<String, String> found = new HashMap<>(properties);
        found.keySet().retainAll(keys);
        return new ConfigData(found);
    }

    @Override
    public void close() {
        // It holds no resources.
    }
}
