package io.lograft.server.bridge;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.MetadataWatcher;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.internal.v1.PublishMarkRequest;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * Regularly records a growing mark in all data directories, and then in the metadata. A copy of a directory that was made
 * before a mark is thereby known to be older. A mark is the metadata's version at the time, so that a directory also
 * recognizes older metadata. Marking ends when a disk fails. Owned by the intake loop.
 */
@NullMarked
public final class DirectoryMarks implements MetadataWatcher {
    public static final long INTERVAL_MS = 10_000;

    private static final long TIMEOUT_MS = 5_000;

    private final int brokerId;
    private final String incarnation;
    private final List<DiskLogs> disks;
    private final ControllerAccess controller;
    private final EventLoop loop;
    private long mark;
    private long version;
    private long nextMs = Long.MIN_VALUE;
    private boolean publishes;

    /** @param incarnation of this process, as URL-safe base64 */
    public DirectoryMarks(
            int brokerId, String incarnation, List<DiskLogs> disks, ControllerAccess controller, EventLoop loop) {
        this.brokerId = brokerId;
        this.incarnation = incarnation;
        this.disks = disks;
        this.controller = controller;
        this.loop = loop;
    }

    /** A controller writes an image at least every second. */
    @Override
    public void onImage(ImageDelta delta) {
        check(delta.to());
    }

    public void check(ClusterImage image) {
        version = image.version();
        BrokerImage own = image.broker(brokerId);
        if (own != null && own.incarnation().equals(incarnation) && loop.clock().monotonicMs() >= nextMs) {
            publishes = image.level().number() >= FeatureLevel.ACCEPTED_LOSS;
            nextMs = Long.MAX_VALUE;
            markNow(() -> nextMs = loop.clock().monotonicMs() + INTERVAL_MS);
        }
    }

    /** {@code done} runs once the controller has answered or failed to, and never if a disk cannot record the mark. */
    public void markNow(Runnable done) {
        mark = Math.max(mark + 1, version);
        long next = mark;
        AtomicInteger left = new AtomicInteger(disks.size());
        disks.forEach(disk -> disk.mark(next, () -> {
            if (left.decrementAndGet() == 0) {
                loop.execute(() -> publish(next, done));
            }
        }));
    }

    private void publish(long recorded, Runnable done) {
        if (!publishes) {
            done.run();
            return;
        }
        ControlRequest request = ControlRequest.newBuilder()
                .setPublishMark(PublishMarkRequest.newBuilder().setMark(recorded))
                .build();
        controller.ask(request, TIMEOUT_MS, loop, new ControlHandler() {
            @Override
            public void onReply(ControlResponse reply) {
                done.run();
            }

            @Override
            public void onFailure(ErrorCode code, String message) {
                done.run();
            }
        });
    }
}
