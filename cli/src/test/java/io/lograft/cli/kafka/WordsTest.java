package io.lograft.cli.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WordsTest {
    @Test
    void bracketsHoldCommas() {
        assertEquals(
                Map.of("cleanup.policy", "compact,delete", "retention.ms", "1000"),
                ConfigWords.parse("retention.ms=1000,cleanup.policy=[compact,delete]"));
        assertThrows(IllegalArgumentException.class, () -> ConfigWords.parse("a=[b"));
        assertThrows(IllegalArgumentException.class, () -> ConfigWords.parse("a"));
    }

    @Test
    void partitionsAreNamedOneByOneOrAsRanges() {
        PartitionList some = PartitionList.parse("a.*:1-3,b,c:5");
        assertTrue(some.has("abc", 2));
        assertFalse(some.has("abc", 3));
        assertTrue(some.has("b", 9));
        assertFalse(some.has("c", 4));
        assertTrue(PartitionList.of(new NamePattern("x|y"), "0,4-").has("y", 7));
    }

    @Test
    void propertiesWithoutEffectAreNamed() throws IOException {
        List<String> notices = new ArrayList<>();
        ClientProperties properties = ClientProperties.read(
                null,
                List.of("linger.ms=3", "retries=5", "client.id=x", "security.protocol=SSL", "ssl.truststore.type=PEM"));
        assertEquals(Map.of("linger.ms", "3"), properties.known("linger.ms"::equals, notices::add));
        assertEquals(1, notices.size());
        assertTrue(notices.get(0).endsWith(" retries"), notices::toString);
    }

    @Test
    void columnsAreAsWideAsKafkas() {
        Columns table = new Columns("GROUP", "TOPIC", "PARTITION", "LAG");
        table.row("g1", "demo1", 0, null);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        table.print(new PrintStream(out, true, StandardCharsets.UTF_8));
        assertEquals(
                "GROUP           TOPIC           PARTITION  LAG\ng1              demo1           0          -\n",
                out.toString(StandardCharsets.UTF_8).replace("\r", ""));
    }
}
