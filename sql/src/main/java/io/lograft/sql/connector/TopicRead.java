package io.lograft.sql.connector;

import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.KafkaSourceBuilder;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.connector.ProviderContext;
import org.apache.flink.table.data.RowData;
import org.apache.flink.types.Either;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads a relation's topic with Flink's Kafka source. The source emits a row or the reason for skipping a record, because only a
 * following operator can reach the job's accumulators.
 *
 * @param end empty if the read is unbounded
 * @param group empty if no offsets are committed
 * @param grace known only once the query is optimized
 */
record TopicRead(
        Relation relation,
        Clients clients,
        Map<String, String> start,
        Map<String, String> end,
        String group,
        Supplier<Optional<Duration>> grace,
        Duration idleTimeout) {
    static final String COMMIT_OFFSETS = "commit.offsets.on.checkpoint";

    boolean bounded() {
        return !end.isEmpty();
    }

    DataStream<RowData> rows(
            ProviderContext context,
            StreamExecutionEnvironment environment,
            Projection projection,
            TypeInformation<RowData> type) {
        ReadPositions positions = new ReadPositions(relation.topic());
        Decoding decoding = new Decoding(projection, type, positions, clients);
        // A bounded read has no watermark before its end, so none of its records is late.
        int timeField = bounded() || relation.table() ? -1 : projection.indexOf(Pseudocolumn.ROWTIMESTAMP);
        Lateness lateness = new Lateness(grace.get(), projection.indexOf(Pseudocolumn.LOGRAFT_WATERMARK));
        Properties properties = properties();
        var records = environment.fromSource(
                new TopicSource(
                        partitions(decoding, properties),
                        properties,
                        new RowEmitter(decoding, positions, timeField, lateness),
                        positions,
                        clients,
                        timeField < 0 ? Duration.ZERO : idleTimeout),
                timeField < 0
                        ? WatermarkStrategy.noWatermarks()
                        : watermarks(timeField, grace.get().orElse(Duration.ZERO)),
                relation.topic(),
                decoding.getProducedType());
        var rows = records.transform("count", type, new AfterSource(lateness));
        context.generateUid("kafka").ifPresent(records::uid);
        context.generateUid("count").ifPresent(rows::uid);
        return rows;
    }

    private Properties properties() {
        Properties properties = clients.consumerProperties(!bounded());
        properties.putAll(Map.of(
                "auto.offset.reset",
                "none",
                "key.deserializer",
                ByteArrayDeserializer.class.getName(),
                "value.deserializer",
                ByteArrayDeserializer.class.getName(),
                "client.id.prefix",
                group.isEmpty() ? "lograft-sql-" + Uuid.randomUuid() : group,
                "partition.discovery.interval.ms",
                "10000",
                "register.consumer.metrics",
                "false"));
        properties.setProperty(COMMIT_OFFSETS, Boolean.toString(!group.isEmpty()));
        if (!group.isEmpty()) {
            properties.setProperty("group.id", group);
        }
        return properties;
    }

    private KafkaSource<Either<RowData, String>> partitions(Decoding decoding, Properties properties) {
        KafkaSourceBuilder<Either<RowData, String>> source = KafkaSource.<Either<RowData, String>>builder()
                .setTopics(relation.topic())
                .setDeserializer(decoding)
                .setProperties(properties)
                .setStartingOffsets(
                        start.isEmpty() ? OffsetsInitializer.earliest() : OffsetsInitializer.offsets(offsets(start)));
        if (bounded()) {
            source.setBounded(OffsetsInitializer.offsets(offsets(end)));
        }
        return source.build();
    }

    Map<TopicPartition, Long> offsets(Map<String, String> option) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        option.forEach((partition, offset) ->
                offsets.put(new TopicPartition(relation.topic(), Integer.parseInt(partition)), Long.valueOf(offset)));
        return offsets;
    }

    private static WatermarkStrategy<Either<RowData, String>> watermarks(int timeField, Duration grace) {
        return WatermarkStrategy.<Either<RowData, String>>forGenerator(context -> new DelayedWatermarks<>(grace))
                .withTimestampAssigner((record, unused) -> record.isLeft()
                        ? record.left().getTimestamp(timeField, 3).getMillisecond()
                        : 0);
    }
}
