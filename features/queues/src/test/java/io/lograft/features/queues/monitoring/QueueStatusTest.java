package io.lograft.features.queues.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.features.api.monitoring.ShareGroupSample;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.group.v1.ShareRun;
import io.lograft.proto.group.v1.ShareRunState;
import io.lograft.proto.group.v1.ShareWindow;
import io.lograft.proto.v1.QueuePartition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The queue has no workers, and starts at offset 10. The record at offset N is 100 - N seconds old. */
final class QueueStatusTest {
    private static final long NOW_MS = 1_000_000;
    private static final TopicIdPartition FIRST = new TopicIdPartition(new TopicId(1, 1), 0);

    private static ShareGroupSample.Partition partition(String topic, boolean answered, long logStart, long logEnd) {
        return new ShareGroupSample.Partition(
                topic,
                new GroupOffset(FIRST, 10, -1, "", 0),
                answered,
                logStart,
                logEnd,
                offset -> (100 - offset) * 1_000);
    }

    private static List<QueueStatus> sample(ShareWindow.Builder window, ShareGroupSample.Partition... partitions) {
        GroupDescription group = new GroupDescription(
                "jobs",
                GroupPhase.EMPTY,
                GroupType.SHARE,
                "share",
                1,
                1,
                "",
                List.of(),
                List.of(),
                Map.of(
                        FIRST,
                        ShareClaim.newBuilder()
                                .setWindow(window.build().toByteString())
                                .build()));
        return QueueStatus.of(new ShareGroupSample(group, List.of(partitions)), NOW_MS);
    }

    private static QueueStatus withFirstRecord(ShareRun.Builder run) {
        return sample(ShareWindow.newBuilder().setLength(1).addRuns(run.setLength(1)), partition("t", true, 0, 30))
                .get(0);
    }

    @Test
    void eachTopicHasItsWaitingRecordsAndTheAgeOfTheOldestThatIsLeft() {
        assertEquals(
                List.of("a 5 75000", "b 20 90000"),
                sample(ShareWindow.newBuilder(), partition("b", true, 0, 30), partition("a", true, 25, 30)).stream()
                        .map(status -> status.topic() + " "
                                + status.partitions().get(0).getWaiting() + " " + status.oldestMs())
                        .toList());
    }

    @Test
    void partitionsWhoseLeadersAreSilentCountAsUnknown() {
        QueueStatus status = sample(
                        ShareWindow.newBuilder(),
                        partition("t", false, 0, -1),
                        partition("t", false, 0, 30),
                        partition("t", true, 0, 30))
                .get(0);
        assertEquals(2, status.unknownPartitions());
        assertEquals(
                List.of(20L, 20L),
                status.partitions().stream().map(QueuePartition::getWaiting).toList());
    }

    @Test
    void aDelayDoesNotCountAsWaiting() {
        assertEquals(
                2_000,
                withFirstRecord(ShareRun.newBuilder().setNotBeforeMs(NOW_MS - 2_000))
                        .oldestMs());
        QueueStatus delayed = withFirstRecord(ShareRun.newBuilder().setNotBeforeMs(NOW_MS + 1));
        assertEquals(89_000, delayed.oldestMs());
        assertEquals(1, delayed.partitions().get(0).getDelayed());
    }

    @Test
    void aLockWithoutAWorkerCountsAsWaiting() {
        QueuePartition partition = withFirstRecord(
                        ShareRun.newBuilder().setState(ShareRunState.SHARE_RUN_STATE_ACQUIRED))
                .partitions()
                .get(0);
        assertEquals(20, partition.getWaiting());
        assertEquals(0, partition.getInFlight());
    }
}
