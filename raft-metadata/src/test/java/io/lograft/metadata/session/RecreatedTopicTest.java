package io.lograft.metadata.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.v1.AddPartitionsRequest;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterPartitionReassignmentsRequest;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.DeleteTopicRequest;
import io.lograft.proto.v1.ElectLeadersRequest;
import io.lograft.proto.v1.PartitionReassignmentChange;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecreatedTopicTest {
    private final SimCluster cluster = SimCluster.ofThree(1);

    @Test
    void aLateRequestLeavesARecreatedTopicAlone() {
        cluster.awaitAllInService();
        ByteString deleted = create();
        ask(ControlRequest.newBuilder()
                .setDeleteTopic(DeleteTopicRequest.newBuilder().setName("t")));
        ByteString recreated = create();

        changes(deleted)
                .forEach(change -> assertEquals(
                        ErrorCode.UNKNOWN_TOPIC, Messages.codeOf(ask(change).getError()), change::toString));
        assertEquals(1, cluster.image().topic("t").partitions().size());
        changes(recreated).forEach(change -> assertFalse(ask(change).hasError(), change::toString));
    }

    private static List<ControlRequest.Builder> changes(ByteString id) {
        return List.of(
                ControlRequest.newBuilder()
                        .setAddPartitions(AddPartitionsRequest.newBuilder()
                                .setName("t")
                                .setPartitions(2)
                                .setTopicId(id)),
                ControlRequest.newBuilder()
                        .setAlterConfig(AlterConfigRequest.newBuilder()
                                .setResource(ConfigResource.newBuilder().setTopic("t"))
                                .putSet("retention.ms", "1000")
                                .setTopicId(id)),
                ControlRequest.newBuilder()
                        .setElectLeaders(
                                ElectLeadersRequest.newBuilder().setTopic("t").setTopicId(id)),
                ControlRequest.newBuilder()
                        .setAlterPartitionReassignments(AlterPartitionReassignmentsRequest.newBuilder()
                                .addChanges(PartitionReassignmentChange.newBuilder()
                                        .setTopic("t")
                                        .addReplicas(1)
                                        .addReplicas(2)
                                        .setTopicId(id))));
    }

    private ByteString create() {
        return ask(ControlRequest.newBuilder()
                        .setCreateTopic(
                                CreateTopicRequest.newBuilder().setName("t").setPartitions(1)))
                .getCreateTopic()
                .getTopic()
                .getId();
    }

    private ControlResponse ask(ControlRequest.Builder request) {
        SimCluster.Answer answer = cluster.control(cluster.bystander(), request, 5_000);
        cluster.await("an answer", answer::given);
        return answer.response;
    }
}
