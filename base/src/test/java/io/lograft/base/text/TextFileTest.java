package io.lograft.base.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.real.TextFiles;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFileTest {
    @ParameterizedTest
    @CsvSource({
        "UTF-8, false",
        "UTF-8, true",
        "UTF-16LE, true",
        "UTF-16BE, true",
        "UTF-16LE, false",
        "UTF-16BE, false",
        "UTF-32LE, true",
        "ISO-8859-1, false"
    })
    void everyEncodingGivesTheSameText(Charset charset, boolean bom) throws IOException {
        assertEquals(
                "a=Zürich\nb\nc",
                TextFile.decode("f", ((bom ? "\uFEFF" : "") + "a=Zürich\r\nb\rc").getBytes(charset))
                        .text());
    }

    @Test
    void aHugeFileIsRefusedByName(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("huge"), new byte[(1 << 20) + 1]);
        assertTrue(assertThrows(IOException.class, () -> TextFiles.readConfig(file))
                .getMessage()
                .startsWith(file + ": is too large"));
    }

    @Test
    void javaPropertiesKeepTheirEscapesAndLineNumbers() throws IOException {
        assertEquals(
                List.of(new Property("a", "1,2", "f, line 2"), new Property("b", "\t", "f, line 4")),
                Property.parseJavaProperties(new TextFile("f", "# c\\\na=1,\\\n  2\nb:\\t")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a # b | a",
                "a#b | a#b",
                "a #2 | a #2",
                "\"a # b\" # c | a # b",
                "“a” | a",
                "\"a\",\"b\" | \"a\",\"b\""
            })
    void quotesAndCommentsAreRemoved(String written, String value) {
        assertEquals(value, Values.clean(written));
    }
}
