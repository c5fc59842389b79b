package io.lograft.features.tiering.backup;

import static io.lograft.base.sim.Refusals.assertMentions;
import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.features.tiering.partition.UploadedPartition;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.internal.v1.TierChange;
import io.lograft.proto.tier.v1.CoverageBackup;
import io.lograft.proto.tier.v1.GroupBackup;
import io.lograft.proto.tier.v1.Manifest;
import io.lograft.proto.tier.v1.MetadataBackup;
import io.lograft.proto.tier.v1.OffsetsBackup;
import io.lograft.proto.tier.v1.PartitionCoverage;
import io.lograft.proto.tier.v1.RestoreCursor;
import io.lograft.proto.tier.v1.RestoredPartition;
import io.lograft.proto.tier.v1.StoreMarker;
import io.lograft.proto.tier.v1.TopicBackup;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.RestoreRequest;
import io.lograft.proto.v1.RestoreResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lost cluster had uploaded 20 offsets of {@code orders}, and a group had committed offset 25. */
final class RestoreStepTest {
    private static final ByteString TOPIC = TestImages.bytes(UploadedPartition.ID.topicId());

    private final BackedUpCluster cluster = new BackedUpCluster();
    private final UploadedPartition lost = cluster.lost;
    private final String object = lost.upload(2, 100);
    private final TopicBackup.Builder orders = TopicBackup.newBuilder()
            .setName("orders")
            .setTopicId(TOPIC)
            .setPartitions(1)
            .setReplicationFactor(1)
            .putConfigs("remote.storage.enable", "true");
    private final RestoreRequest.Builder request = RestoreRequest.newBuilder().setFrom("s3://lost");

    @BeforeEach
    void backUp() {
        lost.write(
                "cluster",
                StoreMarker.newBuilder().setClusterId("lost").setStoreId("lost").build());
        lost.write(
                "offsets/0",
                OffsetsBackup.newBuilder()
                        .addGroups(GroupBackup.newBuilder()
                                .setGroup("readers")
                                .addOffsets(GroupOffset.newBuilder()
                                        .setTopicId(TOPIC)
                                        .setOffset(25)))
                        .build());
        lost.write(
                "coverage/1",
                CoverageBackup.newBuilder()
                        .addPartitions(
                                PartitionCoverage.newBuilder().setTopicId(TOPIC).setEndOffset(20))
                        .build());
        cluster.test.await(() -> lost.objects.replace(lost.manifest, null));
        backUpMetadata();
    }

    private void backUpMetadata() {
        lost.write("metadata", MetadataBackup.newBuilder().addTopics(orders).build());
    }

    private RestoreResponse restore() {
        return cluster.test.await(() -> RestoreStep.run(cluster.tier, request.build()));
    }

    @Test
    void aRestoreCopiesTheObjectsLowersOffsetsAndOnlyReadsTheOldStore() {
        var before = Map.copyOf(lost.store.objects);
        assertEquals(20, restore().getTopics(0).getOffsets());
        assertNotNull(cluster.own.store.objects.get(object));
        assertEquals(4, cluster.metadata.partition("orders", 0).leaderEpoch());
        assertEquals(20, cluster.offsetWrites.get(0).getOffsets(0).getOffset());
        assertEquals(before, lost.store.objects);
    }

    @Test
    void aDryRunReportsWhatWouldRefuseItAndChangesNothing() {
        cluster.metadata.createTopic("existing", 1, 1);
        long version = cluster.metadata.image().version();
        request.setDryRun(true);
        assertMentions("the cluster is not empty", restore().getObstacle());
        assertEquals(version, cluster.metadata.image().version());
        assertEquals(Map.of(), cluster.own.store.objects);
    }

    @Test
    void anUnreachableStoreMayBeAWrongUrlOnlyAtFirst() {
        lost.store.down = true;
        assertRefused(ErrorCode.INVALID_CONFIG, "the store is down", this::restore);
        request.setCursor(RestoreCursor.newBuilder().setRecords(1).build().toByteString());
        assertRefused(ErrorCode.NOT_READY, "the store is down", this::restore);
    }

    @ParameterizedTest
    @CsvSource({
        "cluster,INVALID_CONFIG,not the store of a Lograft cluster",
        "metadata,INVALID_CONFIG,no backup of the metadata",
        "manifest,INVALID_REQUEST,--skip-topics orders",
        "/data/,INVALID_REQUEST,--skip-topics orders"
    })
    void aMissingObjectRefusesADryRunAndARestore(String key, ErrorCode code, String advice) {
        lost.store.objects.keySet().removeIf(name -> name.contains(key));
        for (boolean dryRun : List.of(true, false)) {
            request.setDryRun(dryRun);
            assertRefused(code, advice, this::restore);
        }
    }

    @Test
    void damagedOffsetsAreNotSkipped() {
        lost.store.damage("offsets/0");
        assertRefused(ErrorCode.INVALID_REQUEST, "to restore without the group offsets", this::restore);
    }

    @Test
    void aMisspelledTopicToSkipIsRefused() {
        request.addSkipTopics("order");
        assertRefused(ErrorCode.INVALID_REQUEST, "no topic 'order' to skip", this::restore);
    }

    @Test
    void tooFewBrokersNeedALowerReplicationFactor() {
        orders.setReplicationFactor(3);
        backUpMetadata();
        assertRefused(ErrorCode.INVALID_REQUEST, "--max-replication-factor", this::restore);
        request.setMaxReplicationFactor(1);
        assertEquals(1, restore().getTopics(0).getReplicationFactor());
    }

    @Test
    void positionsOfConnectorsNeedConsent() {
        orders.setName("connect-offsets").putConfigs("cleanup.policy", "compact");
        backUpMetadata();
        assertRefused(ErrorCode.INVALID_REQUEST, "--skip-topics connect-offsets", this::restore);
        request.setKeepConnectorOffsets(true);
        assertEquals(1, restore().getTopicsCount());
    }

    private void assertForeign(ByteString cursor) {
        cluster.change(TierChange.newBuilder().setStoreId("lost").setBeginRestore(true));
        request.setCursor(cursor);
        assertRefused(ErrorCode.INVALID_REQUEST, "the cursor is not one of a response", this::restore);
    }

    @Test
    void bytesThatAreNoCursorAreRefused() {
        assertForeign(ByteString.fromHex("ff"));
    }

    @ParameterizedTest
    @CsvSource({"-1,100", "0,0", "0,-1", "0,2147483647"})
    void aCursorWithAnImpossiblePageIsRefused(int position, int length) {
        lost.manifest.getExtentsBuilder(0).setLevel(1).setPosition(position).setLength(length);
        assertForeign(RestoreCursor.newBuilder()
                .setTopicId(TOPIC)
                .setManifest(lost.manifest)
                .build()
                .toByteString());
    }

    @ParameterizedTest
    @CsvSource({"-5,20", "2147483647,20", "3,-1"})
    void aCursorWithAnImpossiblePartitionIsRefused(int leaderEpoch, long endOffset) {
        RestoreCursor.Builder cursor = RestoreCursor.newBuilder().setTopicId(TOPIC);
        assertForeign(cursor.clone()
                .addPartitions(RestoredPartition.newBuilder()
                        .setLeaderEpoch(leaderEpoch)
                        .setEndOffset(endOffset))
                .build()
                .toByteString());
        assertForeign(cursor.setManifest(
                        Manifest.newBuilder().setLeaderEpoch(leaderEpoch).setEndOffset(endOffset))
                .build()
                .toByteString());
    }
}
