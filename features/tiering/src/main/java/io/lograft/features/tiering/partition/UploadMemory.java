package io.lograft.features.tiering.partition;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Admits uploads in order while their buffers fit. One that is larger than the limit runs alone. Thread-safe. */
final class UploadMemory {
    private record Waiter(long bytes, CompletableFuture<Void> admitted) {}

    private final long limitBytes;
    private final ArrayDeque<Waiter> waiting = new ArrayDeque<>();
    private long usedBytes;

    UploadMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    synchronized long usedBytes() {
        return usedBytes;
    }

    /** Completes on any thread. */
    CompletableFuture<Void> acquire(long bytes) {
        Waiter waiter = new Waiter(bytes, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(waiter);
        }
        release(0);
        return waiter.admitted();
    }

    void release(long bytes) {
        List<Waiter> admitted = new ArrayList<>();
        synchronized (this) {
            usedBytes -= bytes;
            while (!waiting.isEmpty()
                    && (usedBytes == 0 || usedBytes + waiting.element().bytes() <= limitBytes)) {
                usedBytes += waiting.element().bytes();
                admitted.add(waiting.remove());
            }
        }
        admitted.forEach(waiter -> waiter.admitted().complete(null));
    }
}
