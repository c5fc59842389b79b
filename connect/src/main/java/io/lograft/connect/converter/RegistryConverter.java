package io.lograft.connect.converter;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.Frame;
import io.lograft.schema.ParsedSchemas;
import io.lograft.schema.PlainJson;
import io.lograft.schema.Resolved;
import io.lograft.schema.SubjectSchemas;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Kind;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.RecordType;
import io.lograft.serde.SchemaRegistry;
import io.lograft.service.command.CommandConfig;
import io.lograft.service.schema.ServiceRegistry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;
import org.apache.kafka.common.cache.SynchronizedCache;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.AppInfoParser;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/** Writes records with a schema that is made from Connect's, and reads each record with the schema that it names. */
public abstract class RegistryConverter implements Converter, Versioned {
    private static final Logger LOG = LogManager.getLogger(RegistryConverter.class);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);
    private static final String AUTO_REGISTER = "auto.register.schemas";
    private static final String USE_LATEST = "use.latest.version";
    private static final String TOPIC_NAME = "TopicNameStrategy";
    private static final long CACHE_BYTES = 32 << 20;
    private static final int WRITERS_MAX = 1_000;

    /** Settings that change nothing: they are often inherited from a worker's, or name the only behaviour that there is. */
    private static final Pattern IGNORED = Pattern.compile(
            "(converter\\.type|schemas\\.enable|[^=]*\\.cache\\.[^=]*|schema\\.registry\\.ssl\\.[^=]*)=.*"
                    + "|basic\\.auth\\.credentials\\.source=(USER_INFO|URL)|normalize\\.schemas=false",
            Pattern.DOTALL);

    /** Set by the worker before it starts, because Connect does not tell converters about its cluster. */
    private static volatile Map<String, String> worker = Map.of();

    private final SchemaType language;
    private final Cache<List<Object>, Writer> writers = new SynchronizedCache<>(new LRUCache<>(WRITERS_MAX));
    private final Map<RecordType, Schema> readSchemas = Collections.synchronizedMap(new WeakHashMap<>());
    private SchemaRegistry registry = ServiceRegistry.of(Map.of());
    private ParsedSchemas parsed = new ParsedSchemas(registry, CACHE_BYTES);
    private boolean key;

    private boolean registers;
    private boolean usesLatest;
    private String strategy = TOPIC_NAME;

    /** @param source the type of Connect's schema */
    private record Writer(DataType source, int id, RecordType target) {}

    RegistryConverter(SchemaType language) {
        this.language = language;
    }

    /** The worker's properties, with which converters reach the cluster's own registry. */
    public static void useCluster(Map<String, String> properties) {
        worker = Map.copyOf(properties);
    }

    @Override
    public String version() {
        return AppInfoParser.getVersion();
    }

    @Override
    public ConfigDef config() {
        ConfigDef settings = new ConfigDef()
                .define(
                        ServiceRegistry.URL,
                        ConfigDef.Type.STRING,
                        "",
                        Importance.HIGH,
                        "Another registry than the cluster's.")
                .define(
                        ServiceRegistry.LOGIN,
                        ConfigDef.Type.PASSWORD,
                        "",
                        Importance.MEDIUM,
                        "USER:PASSWORD for that registry.")
                .define(
                        AUTO_REGISTER,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        Importance.MEDIUM,
                        "Whether a new schema is registered.")
                .define(
                        USE_LATEST,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        Importance.MEDIUM,
                        "Without auto.register.schemas, write with the subject's latest schema.");
        for (String part : List.of("key", "value")) {
            settings.define(
                    part + ".subject.name.strategy",
                    ConfigDef.Type.STRING,
                    TOPIC_NAME,
                    Importance.LOW,
                    "TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy.");
        }
        return settings;
    }

    @Override
    public void configure(Map<String, ?> given, boolean isKey) {
        AbstractConfig config = new AbstractConfig(config(), given, false);
        Map<String, String> client =
                new HashMap<>(new AbstractConfig(new ConfigDef(), worker, false).originalsStrings());
        client.keySet().removeIf(name -> !name.equals("bootstrap.servers") && !CommandConfig.isSecuritySetting(name));
        given.forEach((name, value) -> {
            // The cluster's registry always compares normalized schemas.
            boolean implied = name.equals("normalize.schemas")
                    && config.getString(ServiceRegistry.URL).isBlank();
            if (!config.values().containsKey(name)
                    && !implied
                    && !IGNORED.matcher(name + "=" + value).matches()) {
                throw new ConfigException(Values.shown(name) + " is not supported by "
                        + getClass().getSimpleName() + "; remove it");
            }
            client.put(name, String.valueOf(value));
        });
        key = isKey;
        registers = config.getBoolean(AUTO_REGISTER);
        usesLatest = !registers && config.getBoolean(USE_LATEST);
        String strategyName = (key ? "key" : "value") + ".subject.name.strategy";
        strategy = config.getString(strategyName).replace("io.confluent.kafka.serializers.subject.", "");
        if (!strategy.matches("(Topic|Record|TopicRecord)NameStrategy")) {
            throw new ConfigException(
                    strategyName, strategy, "use TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy");
        }

        registry = ServiceRegistry.of(client);
        parsed = new ParsedSchemas(registry, CACHE_BYTES);
        if (!config.getString(ServiceRegistry.URL).isBlank()) {
            requireReachable();
        }
    }

    /** A wrong URL or login fails the task when it starts. */
    private void requireReachable() {
        try {
            registry.byId(1);
        } catch (LograftException failure) {
            if (failure.code() == ErrorCode.UNREACHABLE || failure.code() == ErrorCode.UNAUTHENTICATED) {
                throw new ConnectException(failure.getMessage(), failure);
            }
        }
    }

    /** Waits out an outage, because with {@code errors.tolerance=all} any exception would drop the record. */
    private static <T> T untilAvailable(Supplier<T> call) {
        while (true) {
            try {
                return call.get();
            } catch (LograftException failure) {
                if (!failure.code().retriable() || Thread.currentThread().isInterrupted()) {
                    throw failure;
                }
                LOG.warn("waiting for the schema registry: {}", failure.getMessage());
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
    }

    @Override
    public byte @Nullable [] fromConnectData(String topic, @Nullable Schema schema, @Nullable Object value) {
        if (value == null) {
            return null;
        }
        if (schema == null) {
            throw new DataException("a record for " + topic
                    + " has no schema; use JsonConverter with schemas.enable=false for such records");
        }
        try {
            Writer writer = writers.get(List.of(topic, schema));
            if (writer == null) {
                writer = untilAvailable(() -> writer(topic, ConnectTypes.type(schema)));
                writers.put(List.of(topic, schema), writer);
            }
            return PlainJson.write(writer.id, writer.target, ConnectValues.json(writer.source, value));
        } catch (RecordMismatch | LograftException failure) {
            throw failed("write", topic, failure);
        }
    }

    private Writer writer(String topic, DataType source) {
        String name = recordType(PlainJson.schema(language, source)).name();
        if (!strategy.equals(TOPIC_NAME) && (source.kind() != Kind.STRUCT || name.isEmpty())) {
            throw new DataException(
                    "a record for " + topic + " has no name, which " + strategy + " needs; use " + TOPIC_NAME);
        }
        String subject = strategy.equals(TOPIC_NAME)
                ? topic + (key ? "-key" : "-value")
                : (strategy.startsWith("Topic") ? topic + "-" : "") + name;
        if (usesLatest) {
            int id = registry.version(subject, -1).getRegistered().getId();
            return new Writer(source, id, parsed.byId(id).parsed().recordType(List.of()));
        }
        if (registers) {
            RegisteredSchema registered = SubjectSchemas.register(
                    language,
                    source,
                    subject,
                    registry,
                    (schema, version) -> registry.register(subject, schema, version));
            return new Writer(source, registered.getId(), recordType(registered.getSchema()));
        }
        var made = SubjectSchemas.next(language, source, subject, registry);
        return new Writer(source, registry.lookup(subject, made).getRegistered().getId(), recordType(made));
    }

    private RecordType recordType(io.lograft.proto.v1.Schema schema) {
        return Resolved.of(schema, registry).parsed().recordType(List.of());
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte @Nullable [] bytes) {
        return toConnectData(topic, null, bytes);
    }

    @Override
    public SchemaAndValue toConnectData(String topic, @Nullable Headers headers, byte @Nullable [] bytes) {
        if (bytes == null) {
            return SchemaAndValue.NULL;
        }
        Header header = headers == null ? null : headers.lastHeader(key ? Frame.KEY_HEADER : Frame.VALUE_HEADER);
        try {
            Frame frame = Frame.of(
                    ByteBuffer.wrap(bytes),
                    header == null || header.value() == null ? null : ByteBuffer.wrap(header.value()));
            Frame.Body body = frame.body(untilAvailable(() -> parsed.of(frame)).parsed());
            Schema schema = readSchemas.computeIfAbsent(body.type(), type -> ConnectTypes.schema(type.dataType()));
            return new SchemaAndValue(
                    schema, ConnectValues.value(body.type().dataType(), schema, PlainJson.read(body)));
        } catch (RecordMismatch | LograftException failure) {
            throw failed("read", topic, failure);
        }
    }

    private DataException failed(String action, String topic, RuntimeException failure) {
        return new DataException(
                "cannot " + action + " a " + (key ? "key" : "value") + " of " + topic + ": " + failure.getMessage(),
                failure);
    }
}
