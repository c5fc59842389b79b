package io.lograft.server.bridge;

import io.lograft.broker.metadata.MetadataWatcher;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.op.ClusterSettings;
import java.util.function.LongConsumer;

/** Tells the data plane how fast it may feed replicas that are not in sync, whenever that changes. Owned by the intake loop. */
public final class CatchUpFeed implements MetadataWatcher {
    private static final long UNLIMITED = -1;

    private final int brokerId;
    private final LongConsumer dataPlane;
    private long told = UNLIMITED;

    /** @param dataPlane takes bytes a second, -1 for no limit; which is what it begins with */
    public CatchUpFeed(int brokerId, LongConsumer dataPlane) {
        this.brokerId = brokerId;
        this.dataPlane = dataPlane;
    }

    /** Takes the image that there is when the feed begins. */
    public void begin(ClusterImage image) {
        long rate = ClusterSettings.throttledRateOf(image, brokerId);
        if (rate != told) {
            told = rate;
            dataPlane.accept(rate);
        }
    }

    @Override
    public void onImage(ImageDelta delta) {
        begin(delta.to());
    }
}
