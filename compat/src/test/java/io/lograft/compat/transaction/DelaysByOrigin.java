package io.lograft.compat.transaction;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;

/** A Kafka Streams application that keeps {@code FLIGHTS,TOTAL_DELAY} per airport. Takes {@code SERVERS STATE_DIRECTORY}, and runs until its input ends. */
public final class DelaysByOrigin {
    static final String INPUT = "flights";
    static final String OUTPUT = "delays";
    private static final ObjectMapper JSON = new ObjectMapper();

    private DelaysByOrigin() {}

    public static void main(String[] args) throws IOException {
        StreamsBuilder topology = new StreamsBuilder();
        topology.<String, String>stream(INPUT)
                .mapValues(DelaysByOrigin::parse)
                .map((key, flight) -> KeyValue.pair(
                        flight.get("origin").asText(), flight.get("delay").asText()))
                .groupByKey()
                .aggregate(() -> "0,0", (origin, delay, totals) -> add(totals, delay))
                .toStream()
                .to(OUTPUT);

        Properties config = new Properties();
        config.setProperty("application.id", "delays-by-origin");
        config.setProperty("bootstrap.servers", args[0]);
        config.setProperty("state.dir", args[1]);
        config.setProperty("processing.guarantee", "exactly_once_v2");
        config.setProperty("default.key.serde", Serdes.StringSerde.class.getName());
        config.setProperty("default.value.serde", Serdes.StringSerde.class.getName());
        // Emits an update for every flight.
        config.setProperty("statestore.cache.max.bytes", "0");
        // Restarts without waiting for the session timeout.
        config.setProperty("group.instance.id", "only");
        try (KafkaStreams streams = new KafkaStreams(topology.build(), config)) {
            streams.start();
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static JsonNode parse(String flight) {
        try {
            return JSON.readTree(flight);
        } catch (JsonProcessingException invalid) {
            throw new UncheckedIOException(invalid);
        }
    }

    private static String add(String totals, String delay) {
        String[] fields = totals.split(",", -1);
        return (Long.parseLong(fields[0]) + 1) + "," + (Long.parseLong(fields[1]) + Long.parseLong(delay));
    }
}
