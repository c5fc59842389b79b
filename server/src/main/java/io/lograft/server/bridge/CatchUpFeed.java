package io.lograft.server.bridge;

import io.lograft.broker.metadata.MetadataWatcher;
import io.lograft.dataplane.api.CatchUpLimits;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.ImageDelta;
import java.util.function.Consumer;

/** Tells the data plane how fast it may feed replicas that are not in sync, whenever that changes. Owned by the intake loop. */
public final class CatchUpFeed implements MetadataWatcher {
    private final int brokerId;
    private final Consumer<CatchUpLimits> dataPlane;
    private CatchUpLimits told = CatchUpLimits.NONE;

    public CatchUpFeed(int brokerId, Consumer<CatchUpLimits> dataPlane) {
        this.brokerId = brokerId;
        this.dataPlane = dataPlane;
    }

    /** Takes the image that there is when the feed begins. */
    public void begin(ClusterImage image) {
        CatchUpLimits limits = new CatchUpRules(image, brokerId).limits();
        if (!limits.equals(told)) {
            told = limits;
            dataPlane.accept(limits);
        }
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (CatchUpRules.mayChangeWith(delta)) {
            begin(delta.to());
        }
    }
}
