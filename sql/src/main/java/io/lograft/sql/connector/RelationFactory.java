package io.lograft.sql.connector;

import io.grpc.Context;
import io.lograft.sql.operator.Operators;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Relation;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.table.api.config.ExecutionConfigOptions;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.connector.source.DynamicTableSource;
import org.apache.flink.table.factories.DynamicTableSinkFactory;
import org.apache.flink.table.factories.DynamicTableSourceFactory;
import org.apache.flink.table.types.DataType;

/** The connector of the catalog's tables. Table options are frozen in a persistent query's plan; the job's configuration is not. */
public final class RelationFactory implements DynamicTableSourceFactory, DynamicTableSinkFactory {
    public static final String IDENTIFIER = "lograft";

    /** Table option: the relation as JSON. */
    public static final ConfigOption<String> RELATION =
            ConfigOptions.key("relation").stringType().noDefaultValue();
    /** Table option: offsets by partition. Partitions that it lacks are read from their start. */
    public static final ConfigOption<Map<String, String>> START =
            ConfigOptions.key("start").mapType().defaultValue(Map.of());
    /** Table option: offsets by partition, if the read is bounded. */
    public static final ConfigOption<Map<String, String>> END =
            ConfigOptions.key("end").mapType().defaultValue(Map.of());

    /** Table option: whether a sink takes its records' times from the relation's timestamp column. */
    public static final ConfigOption<Boolean> USES_TIMESTAMP_COLUMN =
            ConfigOptions.key("stamps").booleanType().defaultValue(false);

    /** Table option: whether a sink writes a key of several columns although all are NULL. */
    public static final ConfigOption<Boolean> NULL_KEYS =
            ConfigOptions.key("null-keys").booleanType().defaultValue(false);

    /** Table option: {@link Operators#ROWS_STAY}, but a query's replacement may change it. */
    public static final ConfigOption<Boolean> ROWS_STAY =
            ConfigOptions.key("rows-stay").booleanType().defaultValue(false);

    /** Table option: how far ahead of the clock the sink's topic accepts a record's time. */
    public static final ConfigOption<Long> FUTURE_MS =
            ConfigOptions.key("future-ms").longType().defaultValue(Long.MAX_VALUE);

    /** Job configuration: Kafka client properties. */
    public static final ConfigOption<Map<String, String>> CLIENT =
            ConfigOptions.key("lograft.client").mapType().noDefaultValue();
    /** Job configuration: how far the watermark stays behind each partition's newest time. If it is set, late records are counted. */
    public static final ConfigOption<Duration> GRACE =
            ConfigOptions.key("lograft.grace").durationType().noDefaultValue();
    /** Job configuration of a persistent query: its consumer group, and the prefix of its transactional IDs. */
    public static final ConfigOption<String> GROUP =
            ConfigOptions.key("lograft.group").stringType().defaultValue("");

    /**
     * Job configuration: whether overflows are checked, a join ignores a table's later rows, and a table keeps event time. Only the
     * queries of releases up to 0.2.0 lack it. Their state and results depend on that, so their replacements lack it too.
     */
    public static final ConfigOption<Boolean> EXACT =
            ConfigOptions.key("lograft.exact").booleanType().defaultValue(false);

    /** Flink aborts all transactions with its prefix, so no query's prefix may start with another's. */
    public static String transactionPrefix(String group) {
        return group + "/";
    }

    @Override
    public String factoryIdentifier() {
        return IDENTIFIER;
    }

    @Override
    public Set<ConfigOption<?>> requiredOptions() {
        return Set.of(RELATION);
    }

    @Override
    public Set<ConfigOption<?>> optionalOptions() {
        return Set.of(START, END, USES_TIMESTAMP_COLUMN, NULL_KEYS, ROWS_STAY, FUTURE_MS);
    }

    @Override
    public DynamicTableSource createDynamicTableSource(Context context) {
        Configuration options = Configuration.fromMap(context.getCatalogTable().getOptions());
        ReadableConfig job = context.getConfiguration();
        return new RelationSource(
                new TopicRead(
                        Json.read(options.get(RELATION), Relation.class),
                        new Clients(job.get(CLIENT)),
                        options.get(START),
                        options.get(END),
                        job.get(GROUP),
                        () -> job.getOptional(GRACE),
                        job.get(ExecutionConfigOptions.TABLE_EXEC_SOURCE_IDLE_TIMEOUT)),
                context.getPhysicalRowDataType(),
                job.get(EXACT));
    }

    @Override
    public DynamicTableSink createDynamicTableSink(Context context) {
        Configuration options = Configuration.fromMap(context.getCatalogTable().getOptions());
        return new RelationSink(
                Json.read(options.get(RELATION), Relation.class),
                new Clients(context.getConfiguration().get(CLIENT)),
                context.getConfiguration().get(GROUP),
                context.getConfiguration()
                        .getOptional(CheckpointingOptions.CHECKPOINTS_DIRECTORY)
                        .orElse(""),
                DataType.getFieldNames(context.getPhysicalRowDataType()),
                options.get(USES_TIMESTAMP_COLUMN),
                options.get(NULL_KEYS),
                options.get(ROWS_STAY) || context.getConfiguration().get(Operators.ROWS_STAY),
                context.getConfiguration().get(Operators.TIMES_DELETIONS),
                options.get(FUTURE_MS));
    }

    /** Empty for one of Flink's own sources. */
    public static Optional<Relation> relationOf(DynamicTableSource source) {
        return source instanceof RelationSource own ? Optional.of(own.relation()) : Optional.empty();
    }

    /** Whether the source reads a stream without an end, so that its records can be late. */
    public static boolean followsStream(DynamicTableSource source) {
        return source instanceof RelationSource own && own.followsStream();
    }
}
