package io.lograft.base;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Objects below one prefix of a bucket. Keys have slashes between their parts. All calls block, and may be made from any thread. After an
 * {@link IOException} a change may have been made, or may still be made later.
 */
@NullMarked
public interface ObjectStore {
    /** An object, and what {@link #replace} needs in order to overwrite it. */
    record Versioned(ByteBuffer content, String version) {}

    /** The object ends within the requested range. Unlike a broken download, that stays so. */
    final class TooShort extends IOException {
        private static final long serialVersionUID = 1L;

        public TooShort() {
            super("the object ends before the requested bytes");
        }
    }

    /** Fails for an object with more than {@code bytesMax}. */
    Optional<Versioned> get(String key, int bytesMax) throws IOException;

    /** Exactly these bytes, array-backed; empty if there is no such object. */
    Optional<ByteBuffer> get(String key, long position, int length) throws IOException;

    /** Adjacent ranges of an object that never changes, each in a buffer of its own. A store whose requests are costly makes only one. */
    default Optional<List<ByteBuffer>> get(String key, long position, List<Integer> lengths) throws IOException {
        List<ByteBuffer> parts = new ArrayList<>();
        long next = position;
        for (int length : lengths) {
            Optional<ByteBuffer> part = get(key, next, length);
            if (part.isEmpty()) {
                return Optional.empty();
            }
            parts.add(part.get());
            next += length;
        }
        return Optional.of(parts);
    }

    /** Durably stores the parts' remaining bytes, all or none. The parts are array-backed, and keep their positions. */
    void put(String key, List<ByteBuffer> parts) throws IOException;

    /** As {@link #put}, if the object has this version, or with null does not exist. Returns the new version; empty if the condition failed. */
    Optional<String> replace(String key, ByteBuffer content, @Nullable String version) throws IOException;

    /**
     * The first names in a folder that sort after this one, in order. Those of folders end with a slash, as {@code folder} does. Only an
     * empty result means that there are no more.
     */
    List<String> list(String folder, String after, int countMax) throws IOException;

    /** No error if it is absent. */
    void delete(String key) throws IOException;

    /** Copies an object of at most {@code bytesMax} from another store; false if that has none. */
    default boolean copy(ObjectStore from, String key, int bytesMax) throws IOException {
        Optional<Versioned> found = from.get(key, bytesMax);
        if (found.isPresent()) {
            put(key, List.of(found.get().content()));
        }
        return found.isPresent();
    }
}
