package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Closed;
import io.lograft.base.LinkHandler;
import io.lograft.base.sim.SimScheduler;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.ReceiveRequest;
import io.lograft.proto.v1.ReceiveResponse;
import io.lograft.torture.queue.QueueHistory;
import io.lograft.torture.queue.QueueHistory.Place;
import io.lograft.torture.sim.kafka.ClientRelease;
import io.lograft.torture.sim.kafka.ShareWorker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class ReplacedQueueLeaderTest {
    private static final long CUT_OFFSET = 50;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final Region region = new Region(new SimulatedCluster(scheduler, false), 'q');

    /** By offset, the event in which it was first decided. */
    private final Map<Long, Long> delivered = new TreeMap<>();

    private final List<Long> repeated = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aFetchThatOutlastsItsLeaderDeliversNothing(int partition) {
        long records = startWorker(partition, AcknowledgeType.ACCEPT);
        region.await("Progress", () -> delivered.size() == records);
        scheduler.runFor(10_000);

        List<Long> unconfirmed = delivered.keySet().stream()
                .filter(offset -> delivered.get(offset).equals(delivered.get(CUT_OFFSET)))
                .toList();
        assertEquals(unconfirmed, repeated);
    }

    /** It waits for no write, so only the end of the lease stops the leader that is cut off. */
    @Test
    void aWorkerThatAcknowledgesNothingGetsNoMoreFromALeaderThatIsCutOff() {
        startWorker(0, AcknowledgeType.RENEW);
        region.await("Progress", () -> delivered.containsKey(CUT_OFFSET));
        scheduler.runFor(250);
        int atEndOfLease = delivered.size();

        // The new leader begins again with the first record.
        region.await("Progress", () -> !repeated.isEmpty());
        assertEquals(atEndOfLease, delivered.size());
    }

    /** Returns the number of records in the partition. */
    private long startWorker(int partition, AcknowledgeType decision) {
        scheduler.afterEachEvent(region.invariants()::check);
        region.start();
        region.createTopic(Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1"));
        region.writeBatches(90);
        createQueue();

        ShareWorker.start(
                new KafkaHosts(region.cluster()).add("worker", ClientRelease.KAFKA_4_3),
                Simulation.NODES,
                Workload.TOPIC,
                QueueWorkload.QUEUE,
                new QueueHistory(),
                place -> {
                    if (place.partition() == partition) {
                        beforeDeciding(place);
                    }
                    return decision;
                });
        return region.ends().get(partition);
    }

    private void beforeDeciding(Place place) {
        if (delivered.putIfAbsent(place.offset(), scheduler.executed()) != null) {
            repeated.add(place.offset());
        } else if (place.offset() == CUT_OFFSET) {
            SimulatedCluster cluster = region.cluster();
            int leader = cluster.newestImage()
                    .partition(region.partitions().get(place.partition()))
                    .leader();
            cluster.network()
                    .isolate(
                            cluster.nodes().get(leader - 1).node(),
                            cluster.nodes().stream().map(SimulatedNode::node).toList());
        }
    }

    /** With a member that takes no records. */
    private void createQueue() {
        region.call(
                Rpc.ALTER_CONFIG,
                AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setGroup(QueueWorkload.QUEUE))
                        .putSet("share.auto.offset.reset", "earliest")
                        .build(),
                AlterConfigResponse::getError);
        SimulatedClient member = new SimulatedClient(region.cluster(), "member");
        LinkHandler<ReceiveResponse> idle = new LinkHandler<>() {
            @Override
            public void onMessage(ReceiveResponse response) {}

            @Override
            public void onClosed(Closed cause) {}
        };
        member.loop()
                .execute(() -> member.net()
                        .open(region.cluster().clientAddresses().get(0), Rpc.RECEIVE, idle, member.loop())
                        .send(ReceiveRequest.newBuilder()
                                .setStart(QueueWorkload.START)
                                .build()));
        scheduler.runFor(3_000);
    }
}
