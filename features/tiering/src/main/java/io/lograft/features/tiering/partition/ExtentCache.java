package io.lograft.features.tiering.partition;

import io.lograft.base.EventLoop;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Downloaded blocks or pages, and the downloads that run or wait for memory. One that is larger than the limit runs alone. Thread-safe. */
final class ExtentCache {
    private static final long IDLE_MS = 10_000;
    private static final long PINNED_MS = 1_000;
    private static final int ENTRY_BYTES = 512;

    private final long limitBytes;

    /** The least recently used first. */
    private final Map<String, Download> downloads = new LinkedHashMap<>(16, 0.75f, true);

    private final ArrayDeque<Download> waiting = new ArrayDeque<>();
    private long usedBytes;

    private static final class Download {
        final String key;
        final long bytes;
        /** Null once it has started, because it may refer to the buffers of other blocks. */
        @Nullable
        Supplier<CompletableFuture<ByteBuffer>> request;

        final CompletableFuture<ByteBuffer> content = new CompletableFuture<>();
        long usedAtMs;

        boolean pinned = true;

        Download(String key, long bytes, Supplier<CompletableFuture<ByteBuffer>> request) {
            this.key = key;
            this.bytes = bytes + ENTRY_BYTES;
            this.request = request;
        }

        CompletableFuture<ByteBuffer> start() {
            var started = Objects.requireNonNull(request);
            request = null;
            return started.get();
        }

        boolean isCached() {
            return content.isDone();
        }
    }

    ExtentCache(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    synchronized long usedBytes() {
        return usedBytes;
    }

    /**
     * Completes on any thread, and at once if it is cached. All callers get the same buffer. A download stays for a moment, because a Kafka fetch that
     * has waited reads again instead of taking the result.
     */
    CompletableFuture<ByteBuffer> get(
            String key, int bytes, EventLoop loop, Supplier<CompletableFuture<ByteBuffer>> request) {
        Download download;
        boolean isNew;
        synchronized (this) {
            download = downloads.get(key);
            isNew = download == null;
            if (download == null) {
                download = new Download(key, bytes, request);
                downloads.put(key, download);
                waiting.add(download);
            }
            download.usedAtMs = loop.clock().monotonicMs();
        }
        Download wanted = download;
        if (isNew) {
            // By its key, so that the timer does not keep a dropped block in memory.
            var unused = wanted.content.thenRun(() -> loop.schedule(PINNED_MS, () -> unpin(key)));
            start();
        }
        return wanted.content;
    }

    private void unpin(String key) {
        synchronized (this) {
            Download download = downloads.get(key);
            if (download != null && download.isCached()) {
                download.pinned = false;
            }
        }
        start();
    }

    /** False unless it is cached or being downloaded. Otherwise it counts as used. */
    synchronized boolean keep(String key, long nowMs) {
        Download download = downloads.get(key);
        if (download != null) {
            download.usedAtMs = nowMs;
        }
        return download != null;
    }

    /** Whether reading ahead would displace nothing that is in use. */
    synchronized boolean hasSpace(int bytes, long nowMs) {
        evictWhile(download -> nowMs - download.usedAtMs > IDLE_MS);
        return waiting.isEmpty() && usedBytes + bytes <= limitBytes / 4 * 3;
    }

    /** It has been read to its end. */
    void drop(String key) {
        synchronized (this) {
            Download download = downloads.get(key);
            if (download != null && download.isCached()) {
                remove(download);
            }
        }
        start();
    }

    private synchronized void remove(Download download) {
        if (downloads.remove(download.key, download)) {
            usedBytes -= download.bytes;
        }
    }

    private void start() {
        for (Download next = admit(); next != null; next = admit()) {
            Download download = next;
            var unused = download.start().whenComplete((content, failure) -> {
                if (failure == null) {
                    download.content.complete(content);
                } else {
                    remove(download);
                    download.content.completeExceptionally(failure);
                }
                start();
            });
        }
    }

    private synchronized @Nullable Download admit() {
        Download next = waiting.peek();
        if (next == null) {
            return null;
        }
        evictWhile(download -> usedBytes + next.bytes > limitBytes);
        if (usedBytes > 0 && usedBytes + next.bytes > limitBytes) {
            return null;
        }
        usedBytes += next.bytes;
        return waiting.remove();
    }

    private void evictWhile(Predicate<Download> due) {
        for (Iterator<Download> oldest = downloads.values().iterator(); oldest.hasNext(); ) {
            Download download = oldest.next();
            if (!due.test(download)) {
                return;
            }
            if (!download.pinned) {
                oldest.remove();
                usedBytes -= download.bytes;
            }
        }
    }
}
