package io.lograft.base.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import org.junit.jupiter.api.function.Executable;

/** Assertions about the errors that users see. */
public final class Refusals {
    private Refusals() {}

    /** Asserts that the step throws this error, with these words in its message. */
    public static void assertRefused(ErrorCode code, String words, Executable step) {
        LograftException refusal = assertThrows(LograftException.class, step);
        assertEquals(code, refusal.code(), refusal::getMessage);
        assertMentions(words, refusal.getMessage());
    }

    public static void assertMentions(String words, Object message) {
        assertTrue(String.valueOf(message).contains(words), () -> "expected '" + words + "' in: " + message);
    }
}
