package io.lograft.compat.schema;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.compat.Programs;
import io.lograft.junit.LograftCluster;
import io.lograft.junit.LograftTest;
import io.lograft.proto.v1.Schema;
import io.lograft.schema.Frame;
import io.lograft.schema.model.JsonText;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Unmodified serializers and the command line read each other's records, on topics that validate them. Each topic is named after its
 * format. A driver's {@code encode URL NAME} prints a line {@code TOPIC HEX} for each format, and {@code decode URL NAME} turns such
 * lines into {@code TOPIC NAME COUNT}.
 */
@LograftTest
@Tag("long")
class SchemaClientsIT {
    private static final String SHADED = "org.apache.pulsar.kafka.shade.";
    private static final List<String> TOPICS = List.of("avro", "json", "protobuf");
    private static final String AVRO =
            "{'type':'record','name':'Greeting','namespace':'demo','fields':[{'name':'name','type':'string'},{'name':'count','type':'int'}]}"
                    .replace('\'', '"');

    @TempDir
    private Path scratch;

    private static Map<String, List<String>> drivers() {
        Path clients = Programs.ROOT.resolve("compat/clients");
        List<String> node = List.of("node", clients.resolve("schemas.js").toString());
        return new TreeMap<>(Map.of(
                "python",
                List.of(
                        Programs.installed("python/bin/python").toString(),
                        clients.resolve("schemas.py").toString()),
                "confluent",
                node,
                "kafkajs",
                node));
    }

    @Test
    void allReadEachOthersRecords(LograftCluster cluster, Producer producer) throws Exception {
        String url = "http://" + cluster.httpAddress(1);
        Files.writeString(scratch.resolve("greeting.avsc"), AVRO);
        Files.writeString(
                scratch.resolve("greeting.proto"),
                "syntax = \"proto3\"; package demo; message Greeting { string name = 1; int32 count = 2; }");
        Files.writeString(
                scratch.resolve("greeting.json"),
                "{'title':'Greeting','type':'object','properties':{'name':{'type':'string'},'count':{'type':'integer'}},'additionalProperties':false}"
                        .replace('\'', '"'));
        for (String topic : TOPICS) {
            cluster.admin()
                    .createTopic(new NewTopic(topic, 1, 1, Map.of("value.schema.validation", "content")))
                    .join();
        }
        List<String> expected = new ArrayList<>();
        for (var driver : drivers().entrySet()) {
            for (String line : Programs.run(scratch, "", driver.getValue(), "encode", url, driver.getKey())
                    .lines()
                    .toList()) {
                String[] parts = line.split(" ", 2);
                producer.send(new ProducerRecord(parts[0], null, HexFormat.of().parseHex(parts[1])))
                        .join();
            }
            TOPICS.stream()
                    .filter(topic ->
                            !topic.equals("protobuf") || !driver.getKey().equals("kafkajs"))
                    .forEach(topic -> expected.add(topic + " " + driver.getKey() + " 7"));
        }
        try (URLClassLoader java = new URLClassLoader(
                new URL[] {
                    Programs.installed("kafka-connect-avro-converter-shaded-2.10.2.jar")
                            .toUri()
                            .toURL()
                },
                getClass().getClassLoader())) {
            ConfluentJava confluent = new ConfluentJava(java, url);
            producer.send(new ProducerRecord("avro", null, confluent.encode())).join();
            expected.add("avro java 7");
            for (String topic : TOPICS) {
                cli(cluster, "{\"name\":\"cli\",\"count\":7}", "produce", topic, "--schema", topic + "-value");
                expected.add(topic + " cli 7");
            }
            Collections.sort(expected);

            List<String> records = records(cluster);
            for (var driver : drivers().entrySet()) {
                assertEquals(
                        expected,
                        Programs.run(
                                        scratch,
                                        String.join("\n", records),
                                        driver.getValue(),
                                        "decode",
                                        url,
                                        driver.getKey())
                                .lines()
                                .sorted()
                                .toList(),
                        driver.getKey());
            }
            assertEquals(
                    expected.stream().filter(line -> line.startsWith("avro")).toList(),
                    records.stream()
                            .filter(line -> line.startsWith("avro"))
                            .map(confluent::decode)
                            .sorted()
                            .toList());
        }
        List<String> printed = new ArrayList<>();
        for (String topic : TOPICS) {
            cli(cluster, "", "consume", topic, "--decode", "--from-beginning", "--exit-at-end")
                    .lines()
                    .map(JsonText::record)
                    .forEach(json -> printed.add(topic + " " + json.get("name").asText() + " " + json.get("count")));
        }
        assertEquals(expected, printed.stream().sorted().toList());
        assertEquals("[1]", new Rest(cluster.httpAddress(1)).get("/subjects/avro-value/versions"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"group", "queue"})
    void aFailedLookupNeitherSkipsNorRepeatsARecord(String kind, LograftCluster cluster, Producer producer)
            throws Exception {
        cluster.createTopic(kind, 1);
        int id = cluster.admin()
                .schemas()
                .register(
                        kind + "-value", Schema.newBuilder().setText("\"int\"").build())
                .join()
                .getRegistered()
                .getId();
        producer.send(new ProducerRecord(kind, new byte[] {'a'})).join();
        producer.send(new ProducerRecord(kind, Frame.write(id, List.of(), new byte[] {2})))
                .join();
        String consume = "consume " + kind + " --decode --exit-at-end --" + kind + " " + kind
                + (kind.equals("group") ? " --from-beginning" : "");
        String mistyped = consume + " --schema-registry http://" + cluster.httpAddress(1) + "/absent";

        String failure = assertThrows(AssertionError.class, () -> cli(cluster, "", mistyped.split(" ")))
                .getMessage();

        assertTrue(failure.contains("cannot be decoded"), failure);
        assertEquals("1", cli(cluster, "", consume.split(" ")).strip());
    }

    private String cli(LograftCluster cluster, String input, String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(Path.of(System.getProperty("lograft.distribution"), "bin", "lograft")
                        .toString()));
        command.addAll(List.of(arguments));
        return Programs.run(scratch, input, command, "--bootstrap-server", cluster.bootstrapServers());
    }

    private static List<String> records(LograftCluster cluster) {
        List<String> lines = new ArrayList<>();
        try (Consumer consumer = cluster.client().consumer()) {
            List<TopicPartition> partitions =
                    TOPICS.stream().map(topic -> new TopicPartition(topic, 0)).toList();
            long count = consumer.endOffsets(partitions).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            consumer.assign(partitions);
            partitions.forEach(partition -> consumer.seek(partition, 0));
            await().pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> lines.add(record.partition().topic() + " "
                                + HexFormat.of().formatHex(record.value())));
                return lines.size() == count;
            });
        }
        return lines;
    }

    /** Confluent's serializer and deserializer, which are only available with relocated classes. */
    private static final class ConfluentJava {
        private final ClassLoader loader;
        private final Serializer<Object> serializer;
        private final Deserializer<Object> deserializer;

        @SuppressWarnings("unchecked")
        ConfluentJava(ClassLoader loader, String url) throws ReflectiveOperationException {
            this.loader = loader;
            serializer = (Serializer<Object>) create("io.confluent.kafka.serializers.KafkaAvroSerializer");
            deserializer = (Deserializer<Object>) create("io.confluent.kafka.serializers.KafkaAvroDeserializer");
            // Kafka's configuration loads the strategies by name.
            ClassLoader before = Thread.currentThread().getContextClassLoader();
            Thread.currentThread().setContextClassLoader(loader);
            try {
                serializer.configure(Map.of("schema.registry.url", url), false);
                deserializer.configure(Map.of("schema.registry.url", url), false);
            } finally {
                Thread.currentThread().setContextClassLoader(before);
            }
        }

        private Object create(String name) throws ReflectiveOperationException {
            return loader.loadClass(SHADED + name).getConstructor().newInstance();
        }

        byte[] encode() throws ReflectiveOperationException {
            Object parser = create("avro.Schema$Parser");
            Object schema = parser.getClass().getMethod("parse", String.class).invoke(parser, AVRO);
            Object record = loader.loadClass(SHADED + "avro.generic.GenericData$Record")
                    .getConstructor(loader.loadClass(SHADED + "avro.Schema"))
                    .newInstance(schema);
            Method put = record.getClass().getMethod("put", String.class, Object.class);
            put.invoke(record, "name", "java");
            put.invoke(record, "count", 7);
            return serializer.serialize("avro", record);
        }

        String decode(String line) {
            JsonNode json = JsonText.record(deserializer
                    .deserialize("avro", HexFormat.of().parseHex(line.split(" ", 2)[1]))
                    .toString());
            return "avro " + json.get("name").asText() + " " + json.get("count");
        }
    }
}
