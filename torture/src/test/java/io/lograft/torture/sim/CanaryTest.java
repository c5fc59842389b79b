package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults that are planted must be found. All of them with {@code torture/sim --canary}; here those that show at once. */
@Tag("integration")
class CanaryTest {
    private static final Path ROOT = Path.of("..");

    @ParameterizedTest
    @CsvSource({
        "acknowledge-before-flush, 1..10",
        "elr-not-cleared, 2..10",
        "no-directory-sync, 1..10",
        "reply-from-speculative-image, 1..10",
        "retention-deletes-early, 2",
        "transaction-read-to-high-watermark, 1..10",
        "compaction-drops-latest, 4",
        "timeout-reported-as-not-written, 2..20"
    })
    void isFound(String name, String seeds) {
        assertEquals(1, SimMain.run("--canary", name, "--seeds", seeds, "--threads", "1", "--stop", "--no-shrink"));
    }

    @Test
    void everyOneFitsTheSource() throws IOException {
        List<Canary> all = Canary.all(ROOT);
        assertTrue(all.size() >= 29, all::toString);
        for (Canary canary : all) {
            assertTrue(!new CanaryCompiler(ROOT).compile(canary).isEmpty(), canary::name);
        }
    }

    @Test
    void aPlaceIsFoundWhateverItsSpacesAndMustBeThereOnce() {
        Canary canary =
                Canary.parse("swap", "Two lines\nof text.\n\nin A.java\nreplace\n  a(b,\n    c)\nby\n  d()\nend\n");
        assertEquals("Two lines of text.", canary.description());
        Canary.Edit edit = canary.edits().get(0);
        assertEquals("x d(); y", edit.applyTo("x a(b, c); y"));
        assertThrows(IllegalStateException.class, () -> edit.applyTo("x a(b, e); y"));
        assertThrows(IllegalStateException.class, () -> edit.applyTo("a(b, c) a(b, c)"));
        assertThrows(IllegalArgumentException.class, () -> Canary.parse("half", "in A.java\nreplace\n  a\n"));
    }
}
