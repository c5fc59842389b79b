package io.lograft.sql.connector;

import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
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

/**
 * Reads a relation's topic with Flink's Kafka source. The source emits a row or the reason for skipping a record, because only a
 * following operator can reach the job's accumulators.
 *
 * @param end empty if the read is unbounded
 * @param group empty if no offsets are committed
 */
record TopicRead(
        Relation relation,
        Clients clients,
        Map<String, String> start,
        Map<String, String> end,
        String group,
        Optional<Duration> grace,
        Duration idleTimeout) {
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
        var records = environment.fromSource(
                timeField < 0 || idleTimeout.isZero()
                        ? source(decoding)
                        : new IdleAwareSource<>(source(decoding), positions, clients, idleTimeout),
                timeField < 0 ? WatermarkStrategy.noWatermarks() : watermarks(timeField, grace.orElse(Duration.ZERO)),
                relation.topic(),
                decoding.getProducedType());
        var rows = records.transform("count", type, new AfterSource(grace.orElse(Duration.ZERO), grace.isPresent()));
        context.generateUid("kafka").ifPresent(records::uid);
        context.generateUid("count").ifPresent(rows::uid);
        return rows;
    }

    private KafkaSource<Either<RowData, String>> source(Decoding decoding) {
        KafkaSourceBuilder<Either<RowData, String>> source = KafkaSource.<Either<RowData, String>>builder()
                .setTopics(relation.topic())
                .setDeserializer(decoding)
                .setProperties(clients.consumerProperties(!bounded()))
                .setProperty("partition.discovery.interval.ms", "10000")
                .setProperty("register.consumer.metrics", "false")
                .setProperty("commit.offsets.on.checkpoint", Boolean.toString(!group.isEmpty()))
                .setStartingOffsets(
                        start.isEmpty() ? OffsetsInitializer.earliest() : OffsetsInitializer.offsets(offsets(start)));
        if (!group.isEmpty()) {
            source.setGroupId(group);
        }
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
