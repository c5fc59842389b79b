package io.lograft.server.bridge;

import static io.lograft.metadata.image.TestImages.broker;
import static io.lograft.metadata.image.TestImages.cluster;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.CatchUpLimits;
import io.lograft.dataplane.api.CatchUpLimits.Limit;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.metadata.v1.ConfigRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CatchUpFeedTest {
    private static final String RATE = "leader.replication.throttled.rate";
    private static final TopicId ORDERS = new TopicId(1, 1);

    private final TestImages history = new TestImages();
    private final List<CatchUpLimits> told = new ArrayList<>();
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
        assertEquals(List.of(ofAll(5_000), CatchUpLimits.NONE), told);
    }

    @Test
    void theBrokersOwnRateOverridesTheClusters() {
        addOrders();
        step(ConfigRecord.newBuilder().addSet(Setting.newBuilder().setKey(RATE).setValue("5000")));
        for (int broker : List.of(2, 1)) {
            feed.onImage(history.step(MetadataRecord.newBuilder()
                    .setConfig(ConfigRecord.newBuilder()
                            .setBrokerId(broker)
                            .addSet(Setting.newBuilder().setKey(RATE).setValue(broker + "0000")))
                    .build()));
        }
        assertEquals(List.of(ofAll(5_000), ofAll(10_000)), told);
    }

    @Test
    void aBrokersRateAppliesToItsListedReplicasOnceThereIsAList() {
        addOrders();
        set(ofBroker(1), RATE, "5000");
        assertEquals(ofAll(5_000), last());

        set(ofOrders(), "leader.replication.throttled.replicas", "00:01, 1:2,99999999999999999999:1");
        assertEquals(Limit.of(5_000, partitions(0)), last().leader());
        set(ofOrders(), "leader.replication.throttled.replicas", "*");
        assertEquals(Limit.of(5_000, partitions(0, 1, 2)), last().leader());

        // As `lograft topic reassign --throttle` does.
        set(ConfigRecord.newBuilder().setCluster(true), RATE, "7000");
        assertEquals(ofAll(5_000), last());
    }

    @Test
    void leadersDivideAFollowersRateWhileItCatchesUpWithThem() {
        addOrders();
        feed.onImage(history.step(
                TestImages.leader(ORDERS, 0, 1, 1, 2),
                TestImages.leader(ORDERS, 1, 2, 1, 2),
                TestImages.leader(ORDERS, 2, 1, 1, 2)));
        set(ofBroker(3), "follower.replication.throttled.rate", "6000");
        assertEquals(List.of(), told);

        set(ofOrders(), "follower.replication.throttled.replicas", "0:3,1:3,2:2");
        assertEquals(new CatchUpLimits(Limit.NONE, Map.of(3, Limit.of(3_000, partitions(0)))), last());
        joinIsr(1, 2);
        assertEquals(Map.of(3, Limit.of(6_000, partitions(0))), last().followers());
        joinIsr(0, 1);
        assertEquals(CatchUpLimits.NONE, last());
    }

    private void joinIsr(int partition, int leader) {
        MetadataRecord.Builder change = TestImages.leader(ORDERS, partition, leader, 1, 2, 3).toBuilder();
        change.getPartitionChangesBuilder().getChangesBuilder(0).setPartitionEpoch(2);
        feed.onImage(history.step(change.build()));
    }

    private void addOrders() {
        feed.onImage(history.step(
                cluster(),
                broker(1, "a"),
                broker(2, "b"),
                broker(3, "c"),
                TestImages.topic(ORDERS, "orders"),
                TestImages.partitions(ORDERS, 3, 1, 2, 3)));
    }

    private static CatchUpLimits ofAll(long rate) {
        return new CatchUpLimits(Limit.ofAll(rate), Map.of());
    }

    private static Set<TopicIdPartition> partitions(Integer... indexes) {
        return Stream.of(indexes)
                .map(index -> new TopicIdPartition(ORDERS, index))
                .collect(Collectors.toSet());
    }

    private CatchUpLimits last() {
        return told.get(told.size() - 1);
    }

    private static ConfigRecord.Builder ofBroker(int id) {
        return ConfigRecord.newBuilder().setBrokerId(id);
    }

    private static ConfigRecord.Builder ofOrders() {
        return ConfigRecord.newBuilder().setTopicId(ByteString.copyFrom(ORDERS.toBytes()));
    }

    private void set(ConfigRecord.Builder target, String key, String value) {
        target.addSet(Setting.newBuilder().setKey(key).setValue(value));
        feed.onImage(history.step(MetadataRecord.newBuilder().setConfig(target).build()));
    }

    private void step(ConfigRecord.Builder change) {
        feed.onImage(history.step(
                MetadataRecord.newBuilder().setConfig(change.setCluster(true)).build()));
    }
}
