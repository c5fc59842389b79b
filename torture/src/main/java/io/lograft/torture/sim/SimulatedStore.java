package io.lograft.torture.sim;

import io.lograft.base.ObjectStore;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.features.tiering.partition.RemoteSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An object store whose requests are slow, fail, take effect although they fail, or do so later. */
@NullMarked
final class SimulatedStore implements ObjectStore {
    /** No request takes effect later than this after its failure. */
    static final long LATE_MS_MAX = 1_500;

    /** A request can also wait for a worker, and for the end of a pause. */
    private static final long SETTLE_MS = LATE_MS_MAX + 2_000 + 2_500;

    /** Small, so that objects, pages and the pool's limit occur often. */
    static final RemoteSettings SETTINGS = new RemoteSettings(2_000, 3 << 20, 1_500, 400, 3, 200, SETTLE_MS, 10_000);

    private final SimScheduler scheduler;
    private final SimRng rng;
    private final String name;
    private final NavigableMap<String, Versioned> objects = new TreeMap<>();
    private Consumer<String> onChange = key -> {};
    private int faultsPerMille;
    private boolean down;
    private boolean keepsDeleted;
    private long delayMsMax = 10;
    private long changes;

    SimulatedStore(SimScheduler scheduler, String name) {
        this.scheduler = scheduler;
        this.rng = scheduler.rng("store " + name);
        this.name = name;
    }

    /** Called with the key after each change. */
    void watch(Consumer<String> listener) {
        onChange = listener;
    }

    void setFaultsPerMille(int perMille) {
        faultsPerMille = perMille;
    }

    void setDelayMsMax(long ms) {
        delayMsMax = ms;
    }

    void setDown(boolean isDown) {
        down = isDown;
    }

    /** Confirms deletions, but keeps listing the objects, as a store with stale listings does. */
    void keepDeleted() {
        keepsDeleted = true;
    }

    long changes() {
        return changes;
    }

    /** Without faults. */
    SortedMap<String, Versioned> below(String folder) {
        return objects.subMap(folder, folder + Character.MAX_VALUE);
    }

    /** The workers of one node's life. */
    Executor workers(SimNode node) {
        SimLoop loop = node.newLoop("remote");
        return task ->
                loop.schedule(rng.chance(faultsPerMille) ? rng.between(100, 2_000) : rng.between(0, delayMsMax), task);
    }

    private void mayFail() throws IOException {
        if (down || rng.chance(faultsPerMille)) {
            throw new IOException("unavailable (injected)");
        }
    }

    private <T> T change(Supplier<T> request) throws IOException {
        mayFail();
        if (rng.chance(faultsPerMille)) {
            scheduler.schedule(rng.chance(500) ? 0 : rng.between(0, LATE_MS_MAX), "late request", () -> {
                var unused = request.get();
            });
            throw new IOException("timed out (injected)");
        }
        return request.get();
    }

    private String store(String key, List<ByteBuffer> parts) {
        ByteBuffer content = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(part -> content.put(part.duplicate()));
        String version = Long.toString(++changes);
        objects.put(key, new Versioned(content.flip(), version));
        onChange.accept(key);
        return version;
    }

    @Override
    public Optional<Versioned> get(String key, int bytesMax) throws IOException {
        mayFail();
        return Optional.ofNullable(objects.get(key))
                .map(found -> new Versioned(found.content().duplicate(), found.version()));
    }

    @Override
    public Optional<ByteBuffer> get(String key, long position, int length) throws IOException {
        return get(key, Integer.MAX_VALUE)
                .map(found -> ByteBuffer.wrap(
                        Arrays.copyOfRange(found.content().array(), (int) position, (int) position + length)));
    }

    @Override
    public void put(String key, List<ByteBuffer> parts) throws IOException {
        var unused = change(() -> store(key, parts));
    }

    @Override
    public Optional<String> replace(String key, ByteBuffer content, @Nullable String version) throws IOException {
        return change(() ->
                Optional.ofNullable(objects.get(key)).map(Versioned::version).equals(Optional.ofNullable(version))
                        ? Optional.of(store(key, List.of(content)))
                        : Optional.empty());
    }

    @Override
    public List<String> list(String folder, String after, int countMax) throws IOException {
        mayFail();
        return below(folder).keySet().stream()
                .map(key -> key.indexOf('/', folder.length()) < 0
                        ? key
                        : key.substring(0, key.indexOf('/', folder.length()) + 1))
                .map(key -> key.substring(folder.length()))
                .filter(child -> child.compareTo(after) > 0)
                .distinct()
                .limit(Math.min(countMax, 10))
                .toList();
    }

    @Override
    public void delete(String key) throws IOException {
        var unused = change(() -> {
            if (!keepsDeleted) {
                objects.remove(key);
            }
            onChange.accept(key);
            return ++changes;
        });
    }

    @Override
    public String toString() {
        return name;
    }
}
