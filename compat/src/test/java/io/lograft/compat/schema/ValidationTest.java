package io.lograft.compat.schema;

import static io.lograft.compat.schema.Rest.record;
import static io.lograft.compat.schema.Rest.schema;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.lograft.base.LograftException;
import io.lograft.client.ConfigTarget;
import io.lograft.client.Consumer;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.client.QueueWorker;
import io.lograft.client.RecordMetadata;
import io.lograft.client.Serializer;
import io.lograft.client.TypedProducer;
import io.lograft.client.WorkerConfig;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.junit.LograftCluster;
import io.lograft.junit.LograftTest;
import io.lograft.proto.v1.LookupSchemaRequest;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.Frame;
import io.lograft.schema.avro.AvroSchema;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.serde.RestRegistry;
import io.lograft.serde.SchemaRegistry;
import io.lograft.serde.SchemaSerdes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@LograftTest
@Tag("integration")
class ValidationTest {
    private static final String ORDER = record("Order", "{'name':'id','type':'int'},{'name':'note','type':'string'}");
    private static final byte[] GOOD = {2, 2, 'x'};
    private static final byte[] BAD = {2, 100, 'x'};

    private LograftCluster cluster;
    private Rest rest;

    @BeforeEach
    void connect(LograftCluster started) {
        cluster = started;
        rest = new Rest(cluster.httpAddress(1));
    }

    private void createTopic(String name, Map<String, String> settings) {
        cluster.admin().createTopic(new NewTopic(name, 1, 1, settings)).join();
    }

    private static byte[] framed(int id, byte[] payload) {
        return Frame.write(id, List.of(), payload);
    }

    private static void assertRefused(String reason, Future<?> send) {
        String message =
                assertThrows(ExecutionException.class, send::get).getCause().getMessage();
        assertTrue(message.contains(reason), message);
    }

    private long endOffset(String topic) {
        try (Consumer consumer = cluster.client().consumer()) {
            return consumer.endOffsets(consumer.partitionsOf(topic))
                    .values()
                    .iterator()
                    .next();
        }
    }

    @Test
    void aQueuesDescriptionDoesNotQuoteARefusedDeadLetter() throws Exception {
        createTopic("jobs", Map.of());
        createTopic(
                "dead", Map.of("value.schema.validation", "content", "errors.deadletterqueue.group.enable", "true"));
        int id = rest.register("dead-value", schema("{}").put("schemaType", "JSON"));
        Map<String, String> settings = Map.of(
                "errors.deadletterqueue.topic.name", "dead", "errors.deadletterqueue.copy.record.enable", "true");
        cluster.admin()
                .alterConfig(ConfigTarget.group("jobs"), settings, List.of())
                .join();
        try (Producer producer = cluster.client().producer();
                QueueWorker worker = cluster.client().worker(WorkerConfig.of("jobs", "jobs"))) {
            producer.send(new ProducerRecord("jobs", framed(id, "[hunter2]".getBytes(UTF_8))))
                    .join();
            worker.poll(Duration.ofMinutes(1)).orElseThrow().reject().join();
            String problem = await().atMost(Duration.ofMinutes(1))
                    .until(
                            () -> cluster.admin()
                                    .queues()
                                    .describe("jobs")
                                    .join()
                                    .partitions()
                                    .get(0)
                                    .getProblem(),
                            text -> text.contains("validation"));
            assertFalse(problem.contains("hunter2"), problem);
        }
    }

    @Test
    void aBadRecordDoesNotFailTheRequestsOfOtherCallers() throws Exception {
        createTopic("shared", Map.of("value.schema.validation", "content"));
        int id = rest.register("shared-value", schema(ORDER));
        ManagedChannel channel = ManagedChannelBuilder.forTarget(cluster.bootstrapServers())
                .intercept(MetadataUtils.newAttachHeadersInterceptor(GrpcStatus.inBand(new Metadata())))
                .usePlaintext()
                .build();
        try {
            var responses = IntStream.range(0, 200)
                    .mapToObj(i -> MessagingServiceGrpc.newFutureStub(channel)
                            .publish(PublishRequest.newBuilder()
                                    .setTopic("shared")
                                    .addRecords(PublishRecord.newBuilder()
                                            .setValue(ByteString.copyFrom(framed(id, i % 10 == 0 ? BAD : GOOD))))
                                    .build()))
                    .toList();
            for (int i = 0; i < responses.size(); i++) {
                assertEquals(
                        i % 10 == 0,
                        responses.get(i).get().getStatuses(0).hasError(),
                        i + ": " + responses.get(i).get());
            }
        } finally {
            channel.shutdownNow();
        }
        assertEquals(180, endOffset("shared"));
    }

    @Test
    void contentValidationStaysOffWhileAnImportedSchemaCannotBeEnforced() {
        rest.call("PUT", "/mode/legacy-value", "{\"mode\":\"IMPORT\"}");
        rest.register(
                "legacy-value",
                schema("{'pattern':'a++'}")
                        .put("schemaType", "JSON")
                        .put("id", 9_000)
                        .put("version", 1));
        Map<String, String> content = Map.of("value.schema.validation", "content");
        String reason = "version 1 of subject 'legacy-value'";
        assertRefused(reason, cluster.admin().createTopic(new NewTopic("legacy", 1, 1, content)));
        createTopic("legacy", Map.of());
        assertRefused(reason, cluster.admin().alterConfig(ConfigTarget.topic("legacy"), content, List.of()));
        rest.call("DELETE", "/subjects/legacy-value", "");
        cluster.admin()
                .alterConfig(ConfigTarget.topic("legacy"), content, List.of())
                .join();
        assertRefused(
                "a++",
                cluster.admin()
                        .schemas()
                        .register(RegisterSchemaRequest.newBuilder()
                                .setSubject("legacy-value")
                                .setImported(true)
                                .setId(9_001)
                                .setSchema(Schema.newBuilder()
                                        .setType(SchemaType.SCHEMA_TYPE_JSON)
                                        .setText("{\"items\":{\"pattern\":\"a++\"}}"))
                                .build()));
    }

    @Test
    void anIdMustBelongToTheTopicsSubject(Producer producer) {
        createTopic("ids", Map.of("confluent.value.schema.validation", "true"));
        int id = rest.register("ids-value", schema(ORDER));
        int foreign = rest.register("others-value", schema("'string'"));
        UUID guid = UUID.fromString(
                rest.json("GET", "/schemas/ids/" + id, "").get("guid").asText());
        byte[] header = ByteBuffer.allocate(17)
                .put((byte) 1)
                .putLong(guid.getMostSignificantBits())
                .putLong(guid.getLeastSignificantBits())
                .array();
        producer.send(new ProducerRecord("ids", framed(id, BAD))).join();
        producer.send(new ProducerRecord("ids", new byte[1], null)).join();
        producer.send(new ProducerRecord("ids", GOOD).withHeader("other", GOOD).withHeader(Frame.VALUE_HEADER, header))
                .join();
        assertRefused(
                "does not begin with a schema ID",
                producer.send(new ProducerRecord("ids", GOOD).withHeader(Frame.KEY_HEADER, header)));
        assertRefused(
                "is not registered under the subject 'ids-value'",
                producer.send(new ProducerRecord("ids", framed(foreign, GOOD))));
        rest.call("DELETE", "/subjects/ids-value", "");
        assertRefused("is not registered", producer.send(new ProducerRecord("ids", framed(id, GOOD))));
        assertEquals(3, endOffset("ids"));
    }

    @Test
    void keysCanBeValidatedByRecordName(Producer producer) {
        createTopic(
                "keys",
                Map.of(
                        "key.schema.validation",
                        "id",
                        "confluent.key.subject.name.strategy",
                        "io.confluent.kafka.serializers.subject.TopicRecordNameStrategy"));
        int id = rest.register("keys-key", schema(ORDER));
        assertRefused(
                "the subject of its record type", producer.send(new ProducerRecord("keys", framed(id, GOOD), BAD)));
        rest.register("keys-Order", schema(ORDER));
        assertEquals(
                0,
                producer.send(new ProducerRecord("keys", framed(id, GOOD), BAD))
                        .join()
                        .offset());
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void aKafkaProducerLearnsTheRecordAndTheFieldAndNothingIsWritten(String codec) throws Exception {
        String topic = "content-" + codec;
        createTopic(topic, Map.of("value.schema.validation", "content"));
        int id = rest.register(topic + "-value", schema(ORDER));
        byte[] large = new AvroSchema(ORDER.replace('\'', '"'), List.of())
                .fromJson("{\"id\":1,\"note\":\"" + "x".repeat(200_000) + "\"}");
        try (var producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "compression.type",
                        codec,
                        "linger.ms",
                        60_000,
                        "batch.size",
                        500_000),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            Function<byte[], Future<?>> send = payload ->
                    producer.send(new org.apache.kafka.clients.producer.ProducerRecord<>(topic, framed(id, payload)));
            List<Future<?>> sends =
                    Stream.of(large, BAD, GOOD).<Future<?>>map(send).toList();
            producer.flush();
            assertRefused(
                    "the value of record 1 of the batch fails the topic's schema validation: field 'note'",
                    sends.get(1));
            assertEquals(0, endOffset(topic));
            Future<?> next = send.apply(large);
            producer.flush();
            next.get();
        }
        assertEquals(1, endOffset(topic));
    }

    @Test
    void validatedRecordsKeepTheirOrderWithoutIdempotence() {
        createTopic("ordered", Map.of("value.schema.validation", "content"));
        int id = rest.register(
                "ordered-value", schema("{'items':{'type':'integer'}}").put("schemaType", "JSON"));
        ProducerConfig config = ProducerConfig.defaults()
                .with(ProducerConfig.ENABLE_IDEMPOTENCE, false)
                .with(ProducerConfig.LINGER_MS, 0);
        try (Producer producer = cluster.client().producer(config)) {
            List<CompletableFuture<RecordMetadata>> sends = IntStream.range(0, 300)
                    .mapToObj(i -> "[" + "1,".repeat(i % 3 == 0 ? 50_000 : 0) + i + "]")
                    .map(json -> producer.send(
                            new ProducerRecord("ordered", framed(id, json.getBytes(StandardCharsets.UTF_8)))))
                    .toList();
            assertEquals(
                    LongStream.range(0, 300).boxed().toList(),
                    sends.stream().map(send -> send.join().offset()).toList());
        }
    }

    @Test
    void theSerializersRegisterAndReadAllThreeFormats() {
        SchemaSerdes serdes = new SchemaSerdes(SchemaRegistry.of(cluster.admin()));
        SchemaSerdes overRest = new SchemaSerdes(new RestRegistry("http://" + rest.address(), null, null));
        GenericRecord order = new GenericRecordBuilder(
                        new org.apache.avro.Schema.Parser().parse(ORDER.replace('\'', '"')))
                .set("id", 1)
                .set("note", "x")
                .build();
        assertThrows(
                LograftException.class,
                () -> overRest.withoutRegistering().avroSerializer().serialize("avro", order));
        assertEquals(
                order, overRest.avroDeserializer().deserialize("avro", sent("avro", serdes.avroSerializer(), order)));

        org.apache.avro.Schema floats = SchemaBuilder.record("F")
                .fields()
                .name("f")
                .type()
                .array()
                .items()
                .floatType()
                .noDefault()
                .endRecord();
        byte[] narrow = serdes.avroSerializer()
                .serialize(
                        "floats",
                        new GenericRecordBuilder(floats)
                                .set("f", List.of(1f, 2f))
                                .build());
        assertEquals(
                List.of(1d, 2d),
                serdes.avroDeserializer(new org.apache.avro.Schema.Parser()
                                .parse(floats.toString().replace("float", "double")))
                        .deserialize("floats", narrow)
                        .get("f"));

        // Its file imports others.
        RegisterSchemaRequest message =
                RegisterSchemaRequest.newBuilder().setSubject("s").build();
        byte[] protobuf = sent("protobuf", overRest.protobufSerializer(), message);
        assertEquals(
                message,
                serdes.protobufDeserializer(RegisterSchemaRequest.parser()).deserialize("protobuf", protobuf));
        assertThrows(
                RecordMismatch.class,
                () -> serdes.protobufDeserializer(LookupSchemaRequest.parser()).deserialize("protobuf", protobuf));

        Serializer<Object> json = serdes.jsonSerializer("{\"items\":{\"type\":\"string\"}}", new ObjectMapper());
        assertEquals(
                List.of("a"),
                serdes.jsonDeserializer(List.class, new ObjectMapper())
                        .deserialize("json", sent("json", json, List.of("a"))));
        assertThrows(RecordMismatch.class, () -> json.serialize("json", List.of(1)));
    }

    private <T> byte[] sent(String topic, Serializer<T> serializer, T value) {
        createTopic(topic, Map.of("value.schema.validation", "content"));
        try (var producer = new TypedProducer<T, T>(cluster.client().producer(), serializer, serializer)) {
            producer.send(topic, null, value).join();
        }
        return serializer.serialize(topic, value);
    }
}
