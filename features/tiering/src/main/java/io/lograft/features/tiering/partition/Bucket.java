package io.lograft.features.tiering.partition;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.ObjectStore;
import io.lograft.proto.tier.v1.Extent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An object store for one loop: requests run on workers, and their futures complete on the loop. A failure is NOT_READY. */
public final class Bucket {
    private static final int OBJECT_BYTES_MAX = 256 << 20;

    /** A message, and its object's version. */
    public record Stored<T>(T value, String version) {}

    private interface Request<T> {
        T send(ObjectStore store) throws IOException;
    }

    private final RemoteStorage storage;
    private final @Nullable ObjectStore store;
    private final EventLoop loop;
    private final Supplier<String> blocker;

    /** While {@code blocker} is not empty, requests fail with it instead of starting. It is called on any thread. */
    Bucket(RemoteStorage storage, @Nullable ObjectStore store, EventLoop loop, Supplier<String> blocker) {
        this.storage = storage;
        this.store = store;
        this.loop = loop;
        this.blocker = blocker;
    }

    /** Its requests no longer start once their owner has ended. */
    Bucket until(BooleanSupplier ended) {
        return new Bucket(
                storage, store, loop, () -> ended.getAsBoolean() ? "the leadership has ended" : blocker.get());
    }

    RemoteStorage storage() {
        return storage;
    }

    EventLoop loop() {
        return loop;
    }

    public <T> CompletableFuture<Optional<Stored<T>>> read(String key, Parser<T> parser) {
        return onLoop(send(storage.readers(), RemoteRequests.Kind.GET, key, target -> {
            Optional<ObjectStore.Versioned> found = target.get(key, OBJECT_BYTES_MAX);
            return found.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Stored<>(
                            Envelope.open(found.get().content(), parser),
                            found.get().version()));
        }));
    }

    /** Also empty for a damaged object. */
    public <T> CompletableFuture<Optional<T>> readIfUsable(String key, Parser<T> parser) {
        return ifUsable(read(key, parser)).thenApply(usable -> usable.flatMap(found -> found.map(Stored::value)));
    }

    /** Empty if the request has met a missing or damaged object. */
    static <T> CompletableFuture<Optional<T>> ifUsable(CompletableFuture<T> request) {
        return request.thenApply(Optional::of)
                .exceptionallyCompose(failure -> UnusableObject.caused(failure)
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }

    public CompletableFuture<Void> write(String key, MessageLite message) {
        return change(RemoteRequests.Kind.PUT, key, target -> {
                    target.put(key, List.of(Envelope.wrap(message)));
                    return true;
                })
                .thenRun(() -> {});
    }

    /** As {@link ObjectStore#replace}. */
    public CompletableFuture<Optional<String>> replace(String key, MessageLite message, @Nullable String version) {
        return change(RemoteRequests.Kind.PUT, key, target -> target.replace(key, Envelope.wrap(message), version));
    }

    /** As {@link ObjectStore#list}. */
    public CompletableFuture<List<String>> list(String folder, String after, int countMax) {
        return change(RemoteRequests.Kind.LIST, folder, target -> target.list(folder, after, countMax));
    }

    public CompletableFuture<Void> delete(String key) {
        return change(RemoteRequests.Kind.DELETE, key, target -> {
                    target.delete(key);
                    return true;
                })
                .thenRun(() -> {});
    }

    /** Passes all names in the folder to the step, some at a time. */
    public CompletableFuture<Void> forEach(String folder, Function<List<String>, CompletableFuture<Void>> step) {
        AtomicReference<String> after = new AtomicReference<>("");
        return LoopFutures.repeat(
                loop,
                () -> list(folder, Objects.requireNonNull(after.get()), 100).thenCompose(names -> {
                    if (names.isEmpty()) {
                        return CompletableFuture.completedFuture(false);
                    }
                    after.set(names.get(names.size() - 1));
                    return step.apply(names).thenApply(nothing -> true);
                }));
    }

    CompletableFuture<Void> put(String key, List<ByteBuffer> parts) {
        return change(RemoteRequests.Kind.PUT, key, target -> {
                    target.put(key, parts);
                    return true;
                })
                .thenRun(() -> {});
    }

    CompletableFuture<Boolean> copy(Bucket from, String key) {
        int bytes = storage.settings().objectBytes();
        return onLoop(storage.uploadMemory().acquire(bytes))
                .thenCompose(admitted -> change(RemoteRequests.Kind.PUT, key, target -> {
                    if (!target.copy(Objects.requireNonNull(from.store), key, OBJECT_BYTES_MAX)) {
                        throw new UnusableObject("the object is missing from " + from.store);
                    }
                    return true;
                }))
                .whenComplete((copied, failure) -> storage.uploadMemory().release(bytes));
    }

    /** The extent's verified bytes, through the node's cache. Nobody may change the buffer. */
    CompletableFuture<ByteBuffer> fetch(String key, Extent extent) {
        return onLoop(storage.cacheOf(extent)
                .get(
                        cacheKey(key, extent),
                        extent.getLength(),
                        loop,
                        () -> download(key, List.of(extent)).thenApply(parts -> parts.get(0))));
    }

    /** Brings adjacent blocks of one object into the cache, with one request. */
    void prefetch(String key, List<Extent> blocks) {
        CompletableFuture<Void> admitted = new CompletableFuture<>();
        CompletableFuture<List<ByteBuffer>> all = admitted.thenCompose(nothing -> download(key, blocks));
        for (Extent block : blocks) {
            var unused = storage.cacheOf(block).get(cacheKey(key, block), block.getLength(), loop, () -> {
                admitted.complete(null);
                return all.thenApply(parts -> parts.get(blocks.indexOf(block)));
            });
        }
    }

    /** As {@link #fetch}, past the cache. */
    CompletableFuture<ByteBuffer> download(String key, Extent extent) {
        return onLoop(download(key, List.of(extent))).thenApply(parts -> parts.get(0));
    }

    /** Fails as {@link #fetch} does if the object is missing, or ends within the extent. */
    CompletableFuture<ByteBuffer> lastByte(String key, Extent extent) {
        long position = (long) extent.getPosition() + extent.getLength() - 1;
        return change(
                RemoteRequests.Kind.GET,
                key,
                target -> target.get(key, position, 1).orElseThrow(() -> new UnusableObject("the object is missing")));
    }

    private CompletableFuture<List<ByteBuffer>> download(String key, List<Extent> extents) {
        return send(storage.readers(), RemoteRequests.Kind.GET, key, target -> {
            List<ByteBuffer> parts = target.get(
                            key,
                            extents.get(0).getPosition(),
                            extents.stream().map(Extent::getLength).toList())
                    .orElseThrow(() -> new UnusableObject("the object is missing"));
            for (int index = 0; index < extents.size(); index++) {
                Extent extent = extents.get(index);
                if (Envelope.crc(List.of(parts.get(index))) != extent.getCrc()) {
                    throw new UnusableObject("the object is damaged: the checksum of the " + extent.getLength()
                            + " bytes at " + extent.getPosition() + " differs");
                }
            }
            return parts;
        });
    }

    /** As {@link ExtentCache#keep}. */
    boolean keepCached(String key, Extent extent) {
        return storage.cacheOf(extent).keep(cacheKey(key, extent), loop.clock().monotonicMs());
    }

    void uncache(String key, Extent extent) {
        storage.cacheOf(extent).drop(cacheKey(key, extent));
    }

    private static String cacheKey(String key, Extent extent) {
        return key + "@" + extent.getPosition();
    }

    private <T> CompletableFuture<T> change(RemoteRequests.Kind kind, String key, Request<T> request) {
        return onLoop(send(storage.uploaders(), kind, key, request));
    }

    private <T> CompletableFuture<T> onLoop(CompletableFuture<T> future) {
        return LoopFutures.onLoopUnlessDone(loop, future);
    }

    private <T> CompletableFuture<T> send(Executor workers, RemoteRequests.Kind kind, String key, Request<T> request) {
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<T> result = started.thenApply(onWorker -> perform(kind, key, request));
        workers.execute(() -> started.complete(null));
        return result;
    }

    private <T> T perform(RemoteRequests.Kind kind, String key, Request<T> request) {
        String refusal = blocker.get();
        if (!refusal.isEmpty()) {
            throw StoreFailures.notReady(refusal);
        }
        storage.requests().onRequest(kind);
        try {
            return request.send(Objects.requireNonNull(store));
        } catch (IOException failed) {
            String message = kind + " " + key + " in " + store + " failed: " + failed.getMessage();
            storage.requests().onFailure(message, loop.clock().monotonicMs());
            throw new LograftException(ErrorCode.NOT_READY, message, failed);
        }
    }
}
