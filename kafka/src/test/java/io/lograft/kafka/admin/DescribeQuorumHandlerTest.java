package io.lograft.kafka.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.proto.v1.DescribeClusterResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DescribeQuorumHandlerTest {
    @Test
    void brokersThatDoNotVoteAreObservers() {
        DescribeClusterResponse.Builder cluster =
                DescribeClusterResponse.newBuilder().setMetadataVersion(40);
        cluster.getQuorumBuilder()
                .setLeader(1)
                .setCommitIndex(41)
                .addVotersBuilder()
                .setId(1);
        cluster.addSessionsBuilder().setBroker(1).setMetadataVersion(40);
        cluster.addSessionsBuilder().setBroker(2).setMetadataVersion(40).setSilentMs(30);
        cluster.addSessionsBuilder().setBroker(3).setMetadataVersion(35);
        cluster.addSessionsBuilder().setBroker(4);

        var partition = DescribeQuorumHandler.describe(cluster.build(), 2, 1_000)
                .topics()
                .get(0)
                .partitions()
                .get(0);

        assertEquals(42, partition.highWatermark());
        assertEquals(
                List.of("2 at 42, caught up 970", "3 at 36, caught up -1", "4 at -1, caught up -1"),
                partition.observers().stream()
                        .map(each -> each.replicaId() + " at " + each.logEndOffset() + ", caught up "
                                + each.lastCaughtUpTimestamp())
                        .toList());
    }
}
