package io.lograft.torture.sim;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaResponse;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes valid and invalid Avro records to a topic that validates contents, and uses each new version of its schema at once. */
@NullMarked
final class SchemaLoad implements StreamWriter.Source {
    private static final String TOPIC = "validated";
    private static final int VERSIONS_MAX = 30;
    private static final int UNKNOWN_ID = 1_000_000;

    /** Each record of this version has so many numbers. */
    private record Version(int id, int fields) {}

    private final SimulatedCluster cluster;
    private final Operator operator;
    private final SimRng rng;
    private final StreamWriter writer;
    private final int foreignId;
    private final List<Version> versions = new ArrayList<>();

    /** What is wrong with each invalid batch, by its checksum. */
    private final Map<Integer, String> invalid = new HashMap<>();

    private @Nullable String latestFlaw;
    private boolean stopped;

    SchemaLoad(SimulatedCluster cluster, Invariants invariants, Operator operator) {
        this.cluster = cluster;
        this.operator = operator;
        this.rng = cluster.scheduler().rng("schemas");
        TopicIdPartition id = operator.createTopic(TOPIC, Map.of("value.schema.validation", "content"));
        foreignId = idOf(operator.calls()
                .await(Rpc.REGISTER_SCHEMA, registration("other", 1), RegisterSchemaResponse::getError));
        versions.add(new Version(
                idOf(operator.calls()
                        .await(Rpc.REGISTER_SCHEMA, registration(TOPIC, 1), RegisterSchemaResponse::getError)),
                1));
        writer = new StreamWriter(cluster, operator.client(), invariants, id, 40, this);
        invariants.checkCommits(batch -> {
            String flaw = invalid.get(batch.crc());
            if (flaw != null) {
                throw cluster.violated("InvalidIsNeverCommitted", batch + " has a record " + flaw);
            }
        });
    }

    void start() {
        writer.start();
        operator.client().loop().execute(this::evolve);
    }

    void finish() {
        stopped = true;
        writer.finish();
    }

    private void evolve() {
        int fields = versions.size() + 1;
        if (stopped || fields > VERSIONS_MAX) {
            return;
        }
        operator.calls()
                .call(Rpc.REGISTER_SCHEMA, registration(TOPIC, fields), RegisterSchemaResponse::getError, response -> {
                    versions.add(new Version(idOf(response), fields));
                    cluster.scheduler().note("schema version " + fields + " is registered");
                    writer.writeNow();
                    operator.client().loop().schedule(rng.between(100, 1_200), this::evolve);
                });
    }

    private static RegisterSchemaRequest registration(String topic, int fields) {
        String text = IntStream.range(0, fields)
                .mapToObj(i -> "{\"name\":\"f" + i + "\",\"type\":\"long\",\"default\":0}")
                .collect(Collectors.joining(",", "{\"type\":\"record\",\"name\":\"" + topic + "\",\"fields\":[", "]}"));
        return RegisterSchemaRequest.newBuilder()
                .setSubject(topic + "-value")
                .setSchema(
                        Schema.newBuilder().setType(SchemaType.SCHEMA_TYPE_AVRO).setText(text))
                .build();
    }

    private int idOf(RegisterSchemaResponse response) {
        if (response.hasError()) {
            throw cluster.violated(
                    "ValidIsAccepted",
                    "a compatible schema was refused: " + response.getError().getMessage());
        }
        return response.getVersion().getRegistered().getId();
    }

    @Override
    public List<byte[]> nextValues() {
        Version version = versions.get(rng.chance(700) ? versions.size() - 1 : rng.nextInt(versions.size()));
        List<byte[]> values =
                new ArrayList<>(Collections.nCopies(1 + rng.nextInt(3), value(version.id, version.fields)));
        latestFlaw = null;
        if (rng.chance(300)) {
            List<Map.Entry<String, byte[]>> flaws = List.of(
                    Map.entry("without a schema ID", new byte[] {'?'}),
                    Map.entry("with an unknown schema", value(UNKNOWN_ID, 1)),
                    Map.entry("with the schema of another subject", value(foreignId, 1)),
                    Map.entry("that lacks a field", value(version.id, version.fields - 1)));
            Map.Entry<String, byte[]> flaw = flaws.get(rng.nextInt(flaws.size()));
            latestFlaw = flaw.getKey();
            values.set(rng.nextInt(values.size()), flaw.getValue());
        }
        return values;
    }

    /** A zero byte, the schema's ID, and a zero byte for each number. */
    private static byte[] value(int schemaId, int numbers) {
        return ByteBuffer.allocate(1 + Integer.BYTES + numbers)
                .putInt(1, schemaId)
                .array();
    }

    @Override
    public void onBuilt(RecordBatch batch) {
        if (latestFlaw != null) {
            invalid.put(batch.crc(), latestFlaw);
        }
    }

    @Override
    public void onResult(RecordBatch batch, ErrorCode code, String message) {

        if (code != ErrorCode.NONE && !code.retriable() && !invalid.containsKey(batch.crc())) {
            throw cluster.violated("ValidIsAccepted", "a valid batch was refused with " + code + ": " + message);
        }
    }
}
