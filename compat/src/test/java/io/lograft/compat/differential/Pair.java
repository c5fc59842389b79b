package io.lograft.compat.differential;

import io.lograft.kafka.wire.KafkaApi;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;

/** Sends the same requests to Kafka and to Lograft, and collects the differences between the responses. */
final class Pair {
    /** Texts and addresses differ by nature. */
    private static final Set<String> NEVER_COMPARED = Set.of(
            "errorMessage", "throttleTimeMs", "host", "port", "clusterId", "_unknownTaggedFields", "next", "prev");

    final Side kafka;
    final Side lograft;
    final List<String> differences = new ArrayList<>();
    final Set<String> exercised = new HashSet<>();
    private final String prefix;

    /** What happens on one side. Its result is compared: messages field by field, collections without their order. */
    interface Step {
        Object run(Side side) throws Exception;
    }

    Pair(Side kafka, Side lograft, String prefix) {
        this.kafka = kafka;
        this.lograft = lograft;
        this.prefix = prefix;
    }

    /** The versions that Lograft serves. */
    static List<Integer> versions(KafkaApi api) {
        return IntStream.rangeClosed(api.minVersion(), api.maxVersion()).boxed().toList();
    }

    /** A name that no earlier run against the same Kafka has used. */
    String name(String name) {
        return prefix + name;
    }

    /** Creates a topic on both sides, and returns its full name. */
    String createTopic(String name, int partitions, Map<String, String> configs) throws IOException {
        kafka.createTopic(name(name), partitions, configs);
        lograft.createTopic(name(name), partitions, configs);
        return name(name);
    }

    /** Sends one request to each side, and compares the responses except for the named fields. */
    void same(int version, Function<Side, ApiMessage> request, String... ignored) throws Exception {
        ApiMessage sample = request.apply(lograft);
        same(
                ApiKeys.forId(sample.apiKey()),
                version,
                sample.toString(),
                side -> side.client.call(request.apply(side), version, ApiMessage.class),
                ignored);
    }

    /** For exchanges that need several requests, or must remember or reduce a response before it is compared. */
    void same(ApiKeys api, int version, String what, Step step, String... ignored) throws Exception {
        exercised.add(api.name() + " " + version);
        String expected = render(step.run(kafka), kafka, Set.of(ignored));
        String actual = render(step.run(lograft), lograft, Set.of(ignored));
        if (!expected.equals(actual)) {
            differences.add(api + " v" + version + " " + what + "\n  Kafka:   " + expected + "\n  Lograft: " + actual);
        }
    }

    private static String render(Object value, Side side, Set<String> ignored) throws IllegalAccessException {
        List<String> parts = new ArrayList<>();
        if (value instanceof PartitionProduceResponse refused && refused.errorCode() != 0) {
            // Which errors come with the log start offset depends on the order of a broker's checks.
            refused.setLogStartOffset(-1);
        }
        if (value instanceof Message) {
            for (Field field : value.getClass().getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && !NEVER_COMPARED.contains(field.getName())
                        && !ignored.contains(field.getName())) {
                    field.setAccessible(true);
                    parts.add(field.getName() + "=" + render(field.get(value), side, ignored));
                }
            }
            return "{" + String.join(" ", parts) + "}";
        }
        if (value instanceof Collection<?> elements) {
            for (Object element : elements) {
                parts.add(render(element, side, ignored));
            }
            return parts.stream().sorted().toList().toString();
        }
        if (value instanceof MemoryRecords records) {
            records.batches()
                    .forEach(batch -> parts.add(
                            batch.baseOffset() + "@" + batch.partitionLeaderEpoch() + "#" + batch.checksum()));
            return parts.toString();
        }
        if (value instanceof ByteBuffer bytes) {
            return HexFormat.of().formatHex(Utils.toArray(bytes));
        }
        return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(side.alias(value));
    }
}
