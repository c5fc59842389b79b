package io.lograft.base.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryStoreTest {
    @TempDir
    private Path root;

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    @Test
    void aReplacementNeedsTheCurrentVersion() throws IOException {
        DirectoryStore store = new DirectoryStore(root);
        String first = store.replace("a/manifest", bytes("one"), null).orElseThrow();
        assertEquals(Optional.empty(), store.replace("a/manifest", bytes("other"), null));
        String second = store.replace("a/manifest", bytes("two"), first).orElseThrow();
        assertEquals(Optional.empty(), store.replace("a/manifest", bytes("late"), first));
        assertEquals(second, store.get("a/manifest", 3).orElseThrow().version());
        assertEquals(List.of("manifest"), store.list("a/", "", 10));
    }

    @Test
    void objectsAreListedInPagesAndReadInRanges() throws IOException {
        DirectoryStore store = new DirectoryStore(root);
        for (String key : List.of("a/3", "a/1", "a/2/x")) {
            store.put(key, List.of(bytes("ab"), bytes("cd")));
        }
        assertEquals(List.of("1", "2/"), store.list("a/", "", 2));
        assertEquals(List.of("3"), store.list("a/", "2/", 2));
        assertEquals(Optional.of(bytes("bc")), store.get("a/1", 1, 2));
        assertThrows(IOException.class, () -> store.get("a/1", 3, 2));
        store.delete("a/2/x");
        assertEquals(List.of("1", "3"), store.list("a/", "", 10));
    }

    @Test
    void aMissingDirectoryOrAKeyOutsideItIsAnError() {
        assertThrows(IOException.class, () -> new DirectoryStore(root.resolve("unmounted")).get("cluster", 1));
        assertThrows(IOException.class, () -> new DirectoryStore(root).get("../cluster", 1));
    }
}
