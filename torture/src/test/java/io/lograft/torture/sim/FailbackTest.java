package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.op.TierConfigs;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A tiered topic fails over from east to west, and returns by being copied again. */
class FailbackTest {
    private static final Map<String, String> OWN_SETTINGS =
            Map.of(TierConfigs.ENABLE, "true", "min.insync.replicas", "3");

    private final SimScheduler scheduler = new SimScheduler(4);
    private final SimulatedStore eastStore = new SimulatedStore(scheduler, "a");
    private final Region east = start('a', eastStore, null);
    private final Region west = start('b', new SimulatedStore(scheduler, "b"), east.cluster());

    private Region start(char name, SimulatedStore store, SimulatedCluster neighbour) {
        Region region =
                new Region(SimulatedCluster.tiered(scheduler, String.valueOf(name), store, eastStore, neighbour), name);
        scheduler.afterEachEvent(region.invariants()::check);
        region.start();
        TierWorkload.awaitStore(region);
        return region;
    }

    @BeforeEach
    void mirror() {
        east.createTopic(OWN_SETTINGS);
        east.writeBatches(10);
        west.linkFrom(east);
        awaitCopy(west, east);
    }

    @Test
    void theStandbyMirrorsAgainAfterTheReturn() {
        failOverAndLinkBack();
        assertReturn();
    }

    @Test
    void theStandbyAlsoMirrorsATopicThatWasDeletedByHand() {
        west.promote(true);
        east.deleteTopic();
        east.linkFrom(west);
        awaitCopy(east, west);
        assertReturn();
    }

    @Test
    void theTopicKeepsItsOwnSettings() {
        failOverAndLinkBack();

        Map<String, String> settings =
                east.cluster().newestImage().topic(Workload.TOPIC).overrides();
        OWN_SETTINGS.forEach((key, value) -> assertEquals(value, settings.get(key), key));
    }

    @Test
    void aRestoredTopicIsNotTakenForTheOriginal() {
        scheduler.runFor(10_000);
        eastStore.setDown(true);
        east.writeBatches(60);
        awaitCopy(west, east);
        east.cluster().nodes().forEach(SimulatedNode::kill);
        west.promote(true);
        scheduler.runFor(10_000);
        eastStore.setDown(false);
        Region restored = start('c', new SimulatedStore(scheduler, "c"), east.cluster());
        assertEquals("", BackupFaultsTest.restore(restored));
        restored.writeBatches(5);

        restored.linkFrom(west);

        awaitCopy(restored, west);
        restored.invariants().checkReplicas("WayBackKeepsOnlyCommonRecords", west.ledgers()::get);
    }

    private void failOverAndLinkBack() {
        west.promote(true);
        east.writeBatches(5);
        east.linkFrom(west);
        awaitCopy(east, west);
    }

    private void assertReturn() {
        west.invariants().mirrors(east.ledgers()::get);
        east.promote(false);
        east.writeBatches(5);
        awaitCopy(west, east);
    }

    private static void awaitCopy(Region copy, Region source) {
        copy.await(
                "Progress",
                () -> !copy.mirror().getLink().isEmpty()
                        && copy.ends().equals(source.ends())
                        && copy.cluster().isHealed());
    }
}
