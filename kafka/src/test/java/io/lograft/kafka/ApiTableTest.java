package io.lograft.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.kafka.wire.KafkaApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class ApiTableTest {
    @Test
    void keysVersionsAndHeadersAreKafkas() {
        for (KafkaApi api : KafkaApi.values()) {
            ApiKeys theirs = ApiKeys.forId(api.key());
            // Only brokers send its later versions.
            short latest = api == KafkaApi.ADD_PARTITIONS_TO_TXN ? 3 : theirs.latestVersion(false);
            assertEquals(
                    List.of(theirs.name(), theirs.oldestVersion(), latest),
                    List.of(api.name(), api.minVersion(), api.maxVersion()));
            for (short version = api.minVersion(); version <= api.maxVersion(); version++) {
                assertEquals(theirs.requestHeaderVersion(version), api.requestHeaderVersion(version), api.name());
                assertEquals(theirs.responseHeaderVersion(version), api.responseHeaderVersion(version), api.name());
            }
        }
    }

    @Test
    void theCompatibilityPageEndsWithTheServedApis() throws IOException {
        Path page = Path.of("../docs/reference/kafka-compatibility.md");
        String header = "| API | Key | Versions |\n|---|---|---|\n";
        String text = Files.readString(page);
        String expected = text.substring(0, text.indexOf(header))
                + header
                + Stream.of(KafkaApi.values())
                        .map(api -> "| " + ApiKeys.forId(api.key()).name + " | " + api.key() + " | " + api.minVersion()
                                + " to " + api.maxVersion() + " |\n")
                        .collect(Collectors.joining());
        if (Boolean.getBoolean("lograft.regenerate")) {
            Files.writeString(page, expected);
        }
        assertEquals(expected, Files.readString(page), "run with -Dlograft.regenerate=true");
    }
}
