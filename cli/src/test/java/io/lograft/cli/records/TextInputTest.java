package io.lograft.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TextInputTest {
    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void markedTextIsDecodedOrKeptWithAWarning(Charset charset) throws IOException {
        byte[] bytes = ("\uFEFF" + "ü😀\r\n".repeat(10_000)).getBytes(charset);
        assertEquals(
                "ü😀\n".repeat(10_000),
                new String(
                        TextInput.decoded(new ByteArrayInputStream(bytes), warnings::add)
                                .readAllBytes(),
                        UTF_8));
        assertEquals(List.of(), warnings);
        assertArrayEquals(
                bytes,
                TextInput.exact(new ByteArrayInputStream(bytes), warnings::add).readAllBytes());
        assertEquals(1, warnings.size());
    }

    @Test
    void aShortLineIsReturnedWithoutReadingFurther() throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream(new byte[] {-4, '\n', 'b'});
        assertArrayEquals(new byte[] {-4}, new LineReader(TextInput.decoded(in, warnings::add), 10).next());
        assertEquals(1, in.available());
    }
}
