package io.lograft.cli.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicPartition;
import io.lograft.base.text.TextFile;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OffsetsFileTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "orders,0,7",
                "orders,0.0,7.0",
                "topic,partition,offset\norders,0,7",
                "\"orders\",\"0\",\"7\"",
                "sep=;\norders; 0; 7;\n;;",
                "Offset\tTopic\tPartition\tNote\n7\torders\t0\t",
                "g,orders,0,7\nh,orders,0,9"
            })
    void commonFormsAreRead(String text) throws IOException {
        assertEquals(Map.of(ORDERS, 7L), parse(text).of("g"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "orders,0,1500",
                "orders,x,1",
                "orders,1,1.000",
                "a\tb,1,1",
                "orders,-1,1",
                "orders,1,1,500",
                "orders,1,1.5E+9",
                "orders,1,",
                "\"orders,1,1"
            })
    void aBadRowIsNamed(String row) {
        String message = assertThrows(IOException.class, () -> parse("orders,0,10\n" + row))
                .getMessage();
        assertTrue(message.startsWith("f, line 2: "), message);
    }

    @Test
    void aFileWithoutOffsetsIsRefused() {
        assertThrows(IOException.class, () -> parse("topic,partition,offset\n"));
    }

    @Test
    void generatedGroupNamesRoundTripAndAreNoFormulas() throws IOException {
        int[] alphabet = "a1 ,;|\"'=+-@#\\ü😀".codePoints().toArray();
        Random random = new Random(23);
        for (int i = 0; i < 2_000; i++) {
            int[] letters = random.ints(1 + random.nextInt(6), 0, alphabet.length)
                    .map(at -> alphabet[at])
                    .toArray();
            String group = new String(letters, 0, letters.length);
            String row = OffsetsFile.row(group, ORDERS, 7);
            assertEquals(Set.of(group), parse(row).groups(), row);
            assertFalse(row.matches("\"?[=+@-].*"), row);
        }
    }

    private static OffsetsFile parse(String text) throws IOException {
        return OffsetsFile.parse(new TextFile("f", text));
    }
}
