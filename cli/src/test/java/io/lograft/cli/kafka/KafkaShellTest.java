package io.lograft.cli.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KafkaShellTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ls /brokers/ids",
                "localhost:2181 ls /brokers/ids",
                "localhost ls /brokers/ids",
                "-server a:2181,b:2181/kafka ls /brokers/ids",
                "localhost:2181 -zk-tls-config-file f ls /brokers/ids"
            })
    void whereZooKeeperWouldBeDoesNotMatter(String arguments) {
        assertEquals(List.of("shell", "ls", "/brokers/ids"), KafkaShell.command(List.of(arguments.split(" "))));
    }
}
