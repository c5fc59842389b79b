package io.lograft.server.bridge;

import static io.lograft.server.TestImages.broker;
import static io.lograft.server.TestImages.cluster;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.proto.metadata.v1.ConfigRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.Setting;
import io.lograft.server.TestImages;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CatchUpFeedTest {
    private static final String RATE = "leader.replication.throttled.rate";

    private final TestImages history = new TestImages();
    private final List<Long> told = new ArrayList<>();
    private final CatchUpFeed feed = new CatchUpFeed(1, told::add);

    @Test
    void theDataPlaneHearsOfTheRateOnlyWhenItChanges() {
        history.step(cluster(), broker(1, "a"));
        feed.begin(history.image());
        assertEquals(List.of(), told);
        step(ConfigRecord.newBuilder()
                .addSet(Setting.newBuilder().setKey("num.partitions").setValue("3")));
        assertEquals(List.of(), told);
        step(ConfigRecord.newBuilder().addSet(Setting.newBuilder().setKey(RATE).setValue("5000")));
        step(ConfigRecord.newBuilder().addRemove("num.partitions"));
        step(ConfigRecord.newBuilder().addRemove(RATE));
        assertEquals(List.of(5_000L, -1L), told);
    }

    @Test
    void theBrokersOwnRateOverridesTheClusters() {
        step(ConfigRecord.newBuilder().addSet(Setting.newBuilder().setKey(RATE).setValue("5000")));
        for (int broker : List.of(2, 1)) {
            feed.onImage(history.step(MetadataRecord.newBuilder()
                    .setConfig(ConfigRecord.newBuilder()
                            .setBrokerId(broker)
                            .addSet(Setting.newBuilder().setKey(RATE).setValue(broker + "0000")))
                    .build()));
        }
        assertEquals(List.of(5_000L, 10_000L), told);
    }

    private void step(ConfigRecord.Builder change) {
        feed.onImage(history.step(
                MetadataRecord.newBuilder().setConfig(change.setCluster(true)).build()));
    }
}
