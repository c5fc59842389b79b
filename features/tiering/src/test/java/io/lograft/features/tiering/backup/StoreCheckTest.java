package io.lograft.features.tiering.backup;

import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lograft.base.ErrorCode;
import io.lograft.features.tiering.MemoryObjectStore;
import io.lograft.proto.internal.v1.TierChange;
import io.lograft.proto.tier.v1.MetadataBackup;
import io.lograft.proto.tier.v1.StoreMarker;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StoreCheckTest {
    private final BackedUpCluster cluster = new BackedUpCluster();
    private final MemoryObjectStore store = cluster.own.store;

    private String check() {
        return cluster.test.await(new StoreCheck(cluster.tier)::run);
    }

    private void assertLeftAlone(String why) {
        var before = Map.copyOf(store.objects);
        assertRefused(ErrorCode.INVALID_CONFIG, why, this::check);
        assertEquals(before, store.objects);
    }

    @Test
    void anEmptyStoreIsMarkedOnce() {
        String id = check();
        assertEquals(id, check());
        assertEquals(Set.of("cluster"), store.objects.keySet());
    }

    @Test
    void anotherClustersStoreIsLeftAlone() {
        cluster.own.write(
                "cluster", StoreMarker.newBuilder().setClusterId("other").build());
        assertLeftAlone("belongs to the cluster other");
    }

    @Test
    void anUnmarkedStoreIsNotThatOfExistingTieredTopics() {
        cluster.metadata.createTopic("orders", 1, 1, Map.of("remote.storage.enable", "true"));
        cluster.publish();
        assertLeftAlone("needs a shared mount");
    }

    @Test
    void aNewerOrDamagedBackupIsLeftAlone() {
        cluster.own.write(
                "metadata", MetadataBackup.newBuilder().setGeneration(1).build());
        assertLeftAlone("its backup is newer");
        store.damage("metadata");
        assertLeftAlone("if it is damaged");
    }

    @Test
    void aBrokerThatOnlyLagsAsksTheControllerFirst() {
        cluster.own.write(
                "metadata", MetadataBackup.newBuilder().setGeneration(1).build());
        cluster.change(TierChange.newBuilder().setRaiseGeneration(true));
        assertNotEquals("", check());
    }

    @ParameterizedTest
    @ValueSource(strings = {"If-Match", "If-None-Match"})
    void aStoreThatIgnoresAConditionIsRefused(String condition) {
        store.ignoredCondition = condition;
        assertRefused(ErrorCode.INVALID_CONFIG, "ignored the condition " + condition, this::check);
        assertNull(store.objects.get("cluster"));
    }
}
