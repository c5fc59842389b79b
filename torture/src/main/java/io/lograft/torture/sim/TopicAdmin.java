package io.lograft.torture.sim;

import io.lograft.base.sim.SimRng;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterPartitionReassignmentsRequest;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.ElectLeadersRequest;
import io.lograft.proto.v1.PartitionReassignmentChange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** An administrator who changes the main topic, and does not wait for the result. */
@NullMarked
record TopicAdmin(SimulatedClient admin, int partitions, int brokers) {
    private static final long CALL_MS = 60_000;

    /** Asks for other leaders, as an administrator does; whether it comes to that is the cluster's business. */
    void electLeaders() {
        var unused = admin.calls()
                .call(
                        Rpc.ELECT_LEADERS,
                        ElectLeadersRequest.newBuilder()
                                .setTopic(Workload.TOPIC)
                                .build(),
                        reply -> reply.getError(),
                        true,
                        CALL_MS);
    }

    /** Gives a partition two or all brokers as replicas, in another order, or goes back on the move before. */
    void reassign(SimRng chance) {
        PartitionReassignmentChange.Builder change = PartitionReassignmentChange.newBuilder()
                .setTopic(Workload.TOPIC)
                .setPartition(chance.nextInt(partitions));
        if (chance.chance(200)) {
            change.setCancel(true);
        } else {
            List<Integer> ids =
                    new ArrayList<>(IntStream.rangeClosed(1, brokers).boxed().toList());
            int replicas = 2 + chance.nextInt(brokers - 1);
            for (int i = 0; i < replicas; i++) {
                change.addReplicas(ids.remove(chance.nextInt(ids.size())));
            }
        }
        var unused = admin.calls()
                .call(
                        Rpc.ALTER_PARTITION_REASSIGNMENTS,
                        AlterPartitionReassignmentsRequest.newBuilder()
                                .addChanges(change)
                                .build(),
                        reply -> reply.getError(),
                        true,
                        CALL_MS);
    }

    void changeConfig(int minIsr) {
        var unused = admin.calls()
                .call(
                        Rpc.ALTER_CONFIG,
                        AlterConfigRequest.newBuilder()
                                .setResource(ConfigResource.newBuilder().setTopic(Workload.TOPIC))
                                .putSet("min.insync.replicas", Integer.toString(minIsr))
                                .build(),
                        reply -> reply.getError(),
                        true,
                        CALL_MS);
    }
}
