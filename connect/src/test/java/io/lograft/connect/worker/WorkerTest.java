package io.lograft.connect.worker;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WorkerTest {
    /** As in the Helm chart's check, which runs before there is a cluster or a certificate. */
    private final Map<String, String> settings = new HashMap<>(Map.of(
            "bootstrap.servers", "lograft.invalid:9092",
            "security.protocol", "SSL",
            "listeners", "https://0.0.0.0:8083",
            "tls.certificate", "/missing/service.pem",
            "tls.forwarders", "CN=sql"));

    private String refusal() {
        CommandFailure failure = assertThrows(CommandFailure.class, () -> Worker.validate(settings));
        assertEquals(ExitCode.USAGE, failure.exitCode());
        return failure.getMessage();
    }

    @Test
    void validSettingsNeedNeitherAClusterNorTheCertificate() {
        settings.put("value.converter", "org.apache.kafka.connect.storage.StringConverter");
        settings.put("producer.linger.ms", "5");
        settings.put("producer.partitioner.class", "org.example.InAConnectorsPlugin");
        settings.put("setting.of.an.extension", "any");

        assertDoesNotThrow(() -> Worker.validate(settings));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    offset.flush.interval.ms                | soon                | offset.flush.interval.ms
    exactly.once.source.support             | yes                 | exactly.once.source.support
    value.converter                         | org.example.Missing | org.example.Missing
    connector.client.config.override.policy | Some                | Some
    rest.extension.classes                  | org.example.Missing | org.example.Missing
    rest.advertised.port                    | high                | rest.advertised.port
    listeners                               | https://0.0.0.0     | https://HOST:PORT
    heartbeat.interval.ms                   | 10000               | session.timeout.ms
    plugin.discovery                        | guess               | plugin.discovery
    connect.protocol                        | compatible          | not signed
    tls.forwarders                          | sql                 | write whole subjects
    producer.acks                           | most                | producer.acks
    consumer.max.poll.records               | 0                   | consumer.max.poll.records
    admin.request.timeout.ms                | long                | admin.request.timeout.ms
    """)
    void aBadSettingIsRefusedWithTheReason(String name, String value, String reason) {
        settings.put(name, value);

        String message = refusal();

        assertTrue(message.contains(reason), message);
    }

    @Test
    void aRefusalShowsNoSecret() {
        settings.put("ssl.key.password", "wonderland");
        settings.put("offset.flush.interval.ms", "wonderland");

        assertFalse(refusal().contains("wonderland"));
    }
}
