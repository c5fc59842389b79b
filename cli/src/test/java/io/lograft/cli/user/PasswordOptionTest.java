package io.lograft.cli.user;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PasswordOptionTest {
    private static String line(String input) throws IOException {
        return PasswordOption.line("standard input", new ByteArrayInputStream(input.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {" a #b ", " a #b \n", "\uFEFF a #b \r\n\r\n"})
    void onlyLineEndsAndTheByteOrderMarkAreRemoved(String input) throws IOException {
        assertEquals(" a #b ", line(input));
    }

    @Test
    void anythingButOneLineIsRefusedWithoutQuotingIt() {
        for (String input : List.of("", "\n", "hunter2\nhunter2", "hunter2".repeat(200))) {
            assertFalse(assertThrows(IllegalArgumentException.class, () -> line(input))
                    .getMessage()
                    .contains("hunter2"));
        }
    }
}
