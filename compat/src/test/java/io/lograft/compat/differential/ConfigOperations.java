package io.lograft.compat.differential;

import io.lograft.kafka.wire.KafkaApi;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Describing and changing settings. */
final class ConfigOperations implements Operations {
    private static final byte TOPIC = 2;

    /** Operation code, key and value. */
    private static final String ONLY_IN_LOGRAFT =
            "flush|errors\\.deadletterqueue\\.group\\.enable|confluent\\..*|(key|value)\\.schema\\.validation";

    private static final List<String> EDITS = List.of(
            "0 retention.ms 5000",
            "0 retention.ms soon",
            "0 retention.ms -2",
            "1 retention.ms 0",
            "2 retention.ms 1",
            "0 unknown 1",
            "2 cleanup.policy compact",
            "3 cleanup.policy compact",
            "2 cleanup.policy shred",
            "0 compression.type zstd",
            "0 compression.type rar",
            "0 flush.messages 0",
            "0 segment.bytes 100",
            "0 unclean.leader.election.enable true",
            "0 leader.replication.throttled.replicas 0:1,1:1",
            "0 leader.replication.throttled.replicas x",
            "1 preallocate true");

    @Override
    public void run(Pair pair, Random random) throws Exception {
        String described = pair.createTopic("configured", 1, Map.of("retention.ms", "1000", "preallocate", "true"));
        String altered = pair.createTopic("altered", 1, Map.of());
        for (int version : Pair.versions(KafkaApi.DESCRIBE_CONFIGS)) {
            describe(pair, version, described);
        }
        for (int version : Pair.versions(KafkaApi.INCREMENTAL_ALTER_CONFIGS)) {
            edit(pair, version, altered, random);
        }
        for (int version : Pair.versions(KafkaApi.ALTER_CONFIGS)) {
            replace(pair, version, altered);
        }
        pair.same(0, side -> new ListConfigResourcesRequestData());
        for (byte type : new byte[] {4, 8, 16, 99}) {
            pair.same(1, side -> new ListConfigResourcesRequestData().setResourceTypes(List.of(type)));
        }
    }

    /** Compares Kafka's whole list of topic settings, with defaults and types. */
    private static void describe(Pair pair, int version, String topic) throws Exception {
        for (String name : List.of(topic, pair.name("absent"), "a b")) {
            pair.same(ApiKeys.DESCRIBE_CONFIGS, version, name, side -> {
                var request = new DescribeConfigsRequestData()
                        .setResources(List.of(new DescribeConfigsResource()
                                .setResourceType(TOPIC)
                                .setResourceName(name)
                                .setConfigurationKeys(null)));
                var result = side.client
                        .call(request, version, DescribeConfigsResponseData.class)
                        .results()
                        .get(0);
                return List.of(
                        result.errorCode(),
                        result.configs().stream()
                                .filter(config -> !config.name().matches(ONLY_IN_LOGRAFT))
                                .map(config -> config.name() + "=" + config.value() + " type " + config.configType()
                                        + (config.configSource() == 1 ? " set" : ""))
                                .toList());
            });
        }
    }

    private static void edit(Pair pair, int version, String topic, Random random) throws Exception {
        List<String> edits = new ArrayList<>(EDITS);
        Collections.shuffle(edits, random);
        for (String edit : edits) {
            pair.same(version, side -> incremental(TOPIC, topic, edit));
        }
        pair.same(version, side -> incremental(TOPIC, topic, "0 retention.ms 1", "1 retention.ms 1"));
        pair.same(version, side -> incremental(TOPIC, pair.name("absent"), "0 retention.ms 1"));
        pair.same(version, side -> incremental(4, "one", "0 background.threads 9"));
        pair.same(
                version,
                side -> incremental(4, "1", "0 leader.replication.throttled.rate 5000")
                        .setValidateOnly(true));
        pair.same(version, side -> incremental(8, "1", "0 root LOUD"));
        pair.same(version, side -> incremental(32, topic, "0 consumer.session.timeout.ms 50000"));
        pair.same(version, side -> incremental(32, topic, "0 consumer.session.timeout.ms 5"));
        pair.same(version, side -> incremental(99, topic, "0 retention.ms 1"));
    }

    private static IncrementalAlterConfigsRequestData incremental(int type, String name, String... edits) {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType((byte) type)
                .setResourceName(name);
        for (String edit : edits) {
            String[] parts = edit.split(" ", 3);
            resource.configs()
                    .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                            .setConfigOperation(Byte.parseByte(parts[0]))
                            .setName(parts[1])
                            .setValue(parts[2]));
        }
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        return request;
    }

    private static void replace(Pair pair, int version, String topic) throws Exception {
        for (String value : Arrays.asList("1000", "soon", null)) {
            var resource = new AlterConfigsRequestData.AlterConfigsResource()
                    .setResourceType(TOPIC)
                    .setResourceName(topic);
            resource.configs()
                    .add(new AlterConfigsRequestData.AlterableConfig()
                            .setName("retention.ms")
                            .setValue(value));
            var request = new AlterConfigsRequestData();
            request.resources().add(resource);
            pair.same(version, side -> request);
        }
    }
}
