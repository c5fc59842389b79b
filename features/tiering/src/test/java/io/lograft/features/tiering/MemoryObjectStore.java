package io.lograft.features.tiering;

import io.lograft.base.ObjectStore;
import io.lograft.base.ObjectStore.Versioned;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** An object store in memory, which can fail or ignore conditions. */
public final class MemoryObjectStore implements ObjectStore {
    public final NavigableMap<String, Versioned> objects = new TreeMap<>();

    /** How many ranges each download asked for. */
    public final List<Integer> downloads = new ArrayList<>();

    public boolean down;

    /** If-Match or If-None-Match. */
    public String ignoredCondition = "";

    private int versions;

    private void requireUp() throws IOException {
        if (down) {
            throw new IOException("the store is down");
        }
    }

    @Override
    public Optional<Versioned> get(String key, int bytesMax) throws IOException {
        requireUp();
        return Optional.ofNullable(objects.get(key))
                .map(found -> new Versioned(found.content().duplicate(), found.version()));
    }

    /** Like the real stores, it allocates before it knows the object's size. */
    @Override
    public Optional<ByteBuffer> get(String key, long position, int length) throws IOException {
        ByteBuffer range = ByteBuffer.allocate(length);
        Optional<ByteBuffer> whole = get(key, Integer.MAX_VALUE).map(Versioned::content);
        if (whole.isPresent() && position + length > whole.get().limit()) {
            throw new TooShort();
        }
        return whole.map(
                content -> range.put(content.slice((int) position, length)).flip());
    }

    @Override
    public Optional<List<ByteBuffer>> get(String key, long position, List<Integer> lengths) throws IOException {
        downloads.add(lengths.size());
        return ObjectStore.super.get(key, position, lengths);
    }

    @Override
    public void put(String key, List<ByteBuffer> parts) throws IOException {
        requireUp();
        ByteBuffer content = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(part -> content.put(part.duplicate()));
        objects.put(key, new Versioned(content.flip(), "v" + ++versions));
    }

    @Override
    public Optional<String> replace(String key, ByteBuffer content, String version) throws IOException {
        if (!Objects.equals(
                        version,
                        get(key, Integer.MAX_VALUE).map(Versioned::version).orElse(null))
                && !ignoredCondition.equals(version == null ? "If-None-Match" : "If-Match")) {
            return Optional.empty();
        }
        put(key, List.of(content));
        return Optional.of(objects.get(key).version());
    }

    @Override
    public List<String> list(String folder, String after, int countMax) throws IOException {
        requireUp();
        return objects.keySet().stream()
                .filter(key -> key.startsWith(folder))
                .map(key -> key.substring(folder.length()).replaceFirst("/.*", "/"))
                .filter(name -> name.compareTo(after) > 0)
                .distinct()
                .limit(countMax)
                .toList();
    }

    @Override
    public void delete(String key) throws IOException {
        requireUp();
        objects.remove(key);
    }

    /** Changes the object's first byte. */
    public void damage(String key) {
        ByteBuffer content = objects.get(key).content();
        content.put(0, (byte) ~content.get(0));
    }
}
