package io.lograft.connect.worker;

import io.lograft.base.LograftException;
import io.lograft.connect.converter.RegistryConverter;
import io.lograft.connect.security.SecureWorker;
import io.lograft.security.SecretMask;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.runtime.Connect;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.RestServerConfig;

/** Kafka's distributed worker with defaults that work on a cluster of any size. */
public final class Worker {
    private Worker() {}

    /** Returns when the worker has stopped. */
    public static void run(Map<String, String> settings) throws IOException {
        start(settings).awaitStop();
    }

    static Connect<?> start(Map<String, String> settings) throws IOException {
        Map<String, String> properties = withDefaults(settings);
        System.err.println("starting a worker of group " + properties.get("group.id") + " for "
                + properties.get("bootstrap.servers"));
        Connect<?> connect;
        try {
            SecureWorker.configure(properties);
            RegistryConverter.useCluster(properties);
            connect = new FlushingConnect().startConnect(properties);
        } catch (KafkaException failure) {
            String cause = new SecretMask(settings, Set.of())
                    .apply(failure.getMessage() + " (" + ExceptionUtils.getRootCauseMessage(failure) + ")");
            throw new IOException(
                    "cannot start a worker on " + properties.get("listeners") + ": " + cause
                            + "; check --port, --bootstrap-server and the worker's settings",
                    failure);
        }
        SecureWorker.acceptAnyHostHeader(connect.rest());
        SecureWorker.acceptEncodedSlashes(connect.rest());
        System.err.println("the worker listens on " + connect.rest().serverUrl());
        return connect;
    }

    /** Parses the settings as Kafka's worker does when it starts, and those that it passes on to the connectors' clients. */
    public static void validate(Map<String, String> settings) throws CommandFailure {
        // What a config provider reads may exist only where the worker runs.
        Map<String, String> literal = new HashMap<>(settings);
        literal.values().removeIf(value -> settings.containsKey("config.providers") && value.contains("${"));
        Map<String, String> properties = withDefaults(literal);
        try {
            SecureWorker.configureLogins(properties);
            Plugins plugins = new Plugins(properties);
            plugins.withClassLoader(plugins.delegatingLoader(), () -> parse(properties, plugins))
                    .run();
        } catch (KafkaException | LograftException invalid) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "the worker's settings are invalid: "
                            + new SecretMask(settings, Set.of()).apply(String.valueOf(invalid.getMessage())));
        }
    }

    private static void parse(Map<String, String> properties, Plugins plugins) {
        DistributedConfig config = new DistributedConfig(properties);
        RestServerConfig rest = RestServerConfig.forPublic(config.rebalanceTimeout(), config.originals());
        // Kafka checks these two only after it has connected to the cluster.
        for (String listener : rest.listeners()) {
            if (!listener.matches("(?i)https?://.*:[0-9]+")) {
                throw new ConfigException("listeners", listener, "write http://HOST:PORT or https://HOST:PORT");
            }
        }
        int heartbeatMs = config.getInt(DistributedConfig.HEARTBEAT_INTERVAL_MS_CONFIG);
        if (heartbeatMs >= config.getInt(DistributedConfig.SESSION_TIMEOUT_MS_CONFIG)) {
            throw new ConfigException("heartbeat.interval.ms", heartbeatMs, "it must be below session.timeout.ms");
        }
        requirePlugin(plugins, config.getString(DistributedConfig.CONNECTOR_CLIENT_POLICY_CLASS_CONFIG));
        rest.restExtensions().forEach(extension -> requirePlugin(plugins, extension));
        validateClient(config, "producer.", ProducerConfig.configDef());
        validateClient(config, "consumer.", ConsumerConfig.configDef());
        validateClient(config, "admin.", AdminClientConfig.configDef());
    }

    private static void requirePlugin(Plugins plugins, String name) {
        try {
            plugins.pluginClass(name);
        } catch (ClassNotFoundException missing) {
            throw new ConfigException("there is no plugin " + name + "; correct the name, or install it");
        }
    }

    private static void validateClient(DistributedConfig config, String prefix, ConfigDef client) {
        config.originalsWithPrefix(prefix).forEach((name, value) -> {
            ConfigDef.ConfigKey key = client.configKeys().get(name);
            // A class may come with a connector's plugin, and only that connector can load it.
            if (key != null && key.type != ConfigDef.Type.CLASS) {
                Object parsed = ConfigDef.parseType(prefix + name, value, key.type);
                if (key.validator != null) {
                    key.validator.ensureValid(prefix + name, parsed);
                }
            }
        });
    }

    static Map<String, String> withDefaults(Map<String, String> settings) {
        Map<String, String> properties = new TreeMap<>();
        String group = settings.getOrDefault("group.id", "lograft-connect");
        properties.put("group.id", group);
        for (String store : List.of("config", "offset", "status")) {
            properties.put(store + ".storage.topic", group + "-" + store);
            properties.put(store + ".storage.replication.factor", "-1");
        }
        properties.put("offset.storage.partitions", "5");
        properties.put("key.converter", JsonConverter.class.getName());
        properties.put("value.converter", JsonConverter.class.getName());
        properties.put("exactly.once.source.support", "enabled");
        properties.put("consumer.isolation.level", "read_committed");
        properties.put("offset.flush.interval.ms", "5000");
        // With Kafka's defaults, a dead worker's tasks wait for five minutes.
        properties.put("scheduled.rebalance.max.delay.ms", "10000");
        properties.put("consumer.session.timeout.ms", "15000");
        // Connect otherwise sends 16 KiB at a time, and each request would wait for its own sync.
        properties.put("producer.batch.size", "131072");
        if (Stream.of("producer.enable.idempotence", "producer.acks", "producer.retries")
                .noneMatch(settings::containsKey)) {
            properties.put("producer.enable.idempotence", "true");
            properties.put("producer.max.in.flight.requests.per.connection", "5");
        }
        properties.put("config.providers", "file,env");
        properties.put("config.providers.file.class", "org.apache.kafka.common.config.provider.FileConfigProvider");
        properties.put("config.providers.env.class", "org.apache.kafka.common.config.provider.EnvVarConfigProvider");
        if (!settings.containsKey("plugin.path")) {
            // Only third-party plugins may lack service manifests and need the slow class scan.
            properties.put("plugin.discovery", "service_load");
        }
        properties.putAll(settings);
        properties.merge(
                "rest.extension.classes",
                MonitoringExtension.class.getName(),
                (own, ours) -> own.isBlank() ? ours : own + "," + ours);
        return properties;
    }
}
