package io.lograft.features.queues.delivery;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.broker.coordinator.ShareStates;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.group.v1.SharePage;
import io.lograft.proto.internal.v1.ShareState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stores a window under its claim, one write at a time. An acknowledgement waits for a write that began after it was decided, so it is durable
 * when it is confirmed. Owned by the partition's loop.
 */
final class StateWrites {
    private static final long RETRY_MS = 100;

    /** From the start of a committed write, the claim counts as valid for this long. */
    private static final long LEASE_MS = 100;

    /** A new claim outwaits the lease of the last one, with a margin for the clocks' rates. */
    private static final long TAKEOVER_MS = LEASE_MS * 3 / 2;

    /** Told whether the write is committed. If not, it may still be. */
    interface Waiter {
        void onStored(boolean committed);
    }

    /** The window as it is now, with the pages that no committed write has. */
    record Content(long startOffset, ByteString window, List<Long> suspectHolders, List<SharePage> pages) {}

    private final QueueLeadership led;
    private final Supplier<Content> content;

    /** Takes the suspect holders that the coordinator has refused, before any delivery that waits for the write. */
    private final Consumer<List<Long>> onCommitted;

    private final Runnable onFenced;
    private ShareClaim claim;
    private long startOffset = -1;
    private List<Waiter> waiting = new ArrayList<>();
    private List<Waiter> inFlight = List.of();

    /** Deliveries that wait for the next write, unless the one in flight gives a lease. */
    private final List<Waiter> unleased = new ArrayList<>();

    private boolean wanted;
    private boolean busy;
    private long confirmedMs;
    private String failure = "";
    private final long takenOverMs;
    private long leaseEndMs;

    /** The end of the lease that the write in flight gives, or 0. */
    private long nextLeaseEndMs;

    StateWrites(
            QueueLeadership led,
            ShareClaim claim,
            Supplier<Content> content,
            Consumer<List<Long>> onCommitted,
            Runnable onFenced) {
        this.led = led;
        this.claim = claim;
        this.content = content;
        this.onCommitted = onCommitted;
        this.onFenced = onFenced;
        this.confirmedMs = led.nowMs();
        this.takenOverMs = confirmedMs + TAKEOVER_MS;
    }

    /** Waits for the next write, but does not start it: a request's acknowledgements and acquisitions can share one. */
    void await(Waiter waiter) {
        waiting.add(waiter);
    }

    /** As {@link #await}, and until no earlier leader can deliver any more. */
    void awaitFinal(Waiter waiter) {
        await(committed -> {
            long leftMs = takenOverMs - led.nowMs();
            if (leftMs > 0) {
                led.loop().schedule(leftMs, () -> waiter.onStored(committed));
            } else {
                waiter.onStored(committed);
            }
        });
    }

    /** As {@link #await}, but a lease is enough, now or from the write in flight. */
    void awaitLease(Waiter waiter) {
        if (hasLease()) {
            led.loop().execute(() -> waiter.onStored(true));
        } else {
            unleased.add(waiter);
        }
    }

    /** Whether no later leader can have confirmed an acknowledgement yet. */
    private boolean hasLease() {
        return led.nowMs() < leaseEndMs;
    }

    /** Ends the lease, and checks the claim. */
    void recheck() {
        leaseEndMs = 0;
        nextLeaseEndMs = 0;
        flush();
    }

    /** Writes at the end of the loop's turn, or after the write in flight. If nothing has changed or waits, that only checks the claim. */
    void flush() {
        wanted = true;
        if (!busy) {
            busy = true;
            led.loop().execute(this::write);
        }
    }

    /** As {@link #flush}, if something waits. */
    void flushWaiting() {
        if (!waiting.isEmpty() || !unleased.isEmpty()) {
            flush();
        }
    }

    boolean isBusy() {
        return busy;
    }

    /** When the coordinator last confirmed the claim. */
    long confirmedMs() {
        return confirmedMs;
    }

    /** Why the last write failed; empty if it did not. */
    String failure() {
        return failure;
    }

    private void write() {
        if (led.isOver()) {
            return;
        }
        waiting.addAll(takeUnleased());
        Content now = content.get();
        // A coordinator that has been replaced could answer a mere check, but cannot commit a write.
        nextLeaseEndMs = 0;
        if (!waiting.isEmpty()
                || !now.pages().isEmpty()
                || now.startOffset() != startOffset
                || !now.suspectHolders().equals(claim.getSuspectHoldersList())
                || !now.window().equals(claim.getWindow())) {
            claim = claim.toBuilder()
                    .setSequence(claim.getSequence() + 1)
                    .setWindow(now.window())
                    .clearSuspectHolders()
                    .addAllSuspectHolders(now.suspectHolders())
                    .setLockMs(
                            now.suspectHolders().isEmpty()
                                    ? 0
                                    : QueueSettings.of(led.node().image(), led.group)
                                            .lockMs())
                    .build();
            startOffset = now.startOffset();
            nextLeaseEndMs = led.nowMs() + LEASE_MS;
        }
        inFlight = waiting;
        waiting = new ArrayList<>();
        wanted = false;
        led.send(
                ShareState.newBuilder()
                        .setOffset(startOffset)
                        .setClaim(claim.toBuilder().addAllPages(now.pages())),
                this::onResponse);
    }

    private void onResponse(ShareStates.Reply response) {
        if (response.code() == ErrorCode.FENCED_LEADER_EPOCH) {
            onFenced.run();
            return;
        }
        List<Waiter> done = inFlight;
        inFlight = List.of();
        failure = response.error().getMessage();
        if (!response.failed()) {
            onCommitted.accept(
                    response.stored() == null ? List.of() : response.stored().getRefusedHoldersList());
        }
        done.forEach(waiter -> waiter.onStored(!response.failed()));
        if (response.failed()) {
            led.schedule(RETRY_MS, this::write);
            return;
        }
        confirmedMs = led.nowMs();
        leaseEndMs = Math.max(leaseEndMs, nextLeaseEndMs);
        if (hasLease()) {
            takeUnleased().forEach(waiter -> waiter.onStored(true));
        }
        busy = false;
        if (wanted) {
            flush();
        }
    }

    private List<Waiter> takeUnleased() {
        List<Waiter> taken = List.copyOf(unleased);
        unleased.clear();
        return taken;
    }

    void close() {
        waiting.addAll(takeUnleased());
        List<Waiter> open = Stream.concat(inFlight.stream(), waiting.stream()).toList();
        inFlight = List.of();
        waiting = new ArrayList<>();
        open.forEach(waiter -> waiter.onStored(false));
    }
}
