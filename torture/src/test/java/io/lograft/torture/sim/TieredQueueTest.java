package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Closed;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AcknowledgementResult;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.ReceiveRequest;
import io.lograft.proto.v1.ReceiveResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class TieredQueueTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimulatedStore store = new SimulatedStore(scheduler, "a");
    private final Region region = new Region(SimulatedCluster.tiered(scheduler, "a", store, store), 'a');

    @Test
    void aSlowReadOfOnePartitionShortensNoLockInAnother() {
        // A lost packet is sent again after 200 ms, which is all that the worker leaves of a lock.
        region.cluster().network().lossPerMille(0);
        scheduler.afterEachEvent(region.invariants()::check);
        region.start();
        TierWorkload.awaitStore(region);
        region.createTopic(Map.of(TierConfigs.ENABLE, "true", "retention.ms", "-1", "retention.bytes", "-1"));
        configure(
                ConfigResource.newBuilder().setGroup(QueueWorkload.START.getQueue()),
                "share.record.lock.duration.ms",
                "1000");
        region.writeBatches(30);
        SimulatedClient client = new SimulatedClient(region.cluster(), "worker");
        Worker worker = new Worker(client);
        client.loop().execute(() -> worker.grant(1));
        region.await("Progress", () -> !worker.results.isEmpty());
        // Two partitions get one leader, which scans their records before they are evicted.
        region.cluster().nodes().get(2).kill();
        scheduler.runFor(10_000);
        client.loop().execute(() -> worker.grant(3));
        scheduler.runFor(3_000);
        configure(ConfigResource.newBuilder().setTopic(Workload.TOPIC), "local.retention.ms", "0");
        scheduler.runFor(10_000);
        store.setDelayMsMax(3_000);

        client.loop().execute(() -> worker.grant(1_000));

        long records = region.ends().stream().mapToLong(Long::longValue).sum();
        region.await("Progress", () -> worker.results.size() >= records);
        assertEquals(
                List.of(),
                worker.results.stream().filter(AcknowledgementResult::hasError).toList());
    }

    private void configure(ConfigResource.Builder resource, String key, String value) {
        region.call(
                Rpc.ALTER_CONFIG,
                AlterConfigRequest.newBuilder()
                        .setResource(resource)
                        .putSet(key, value)
                        .build(),
                AlterConfigResponse::getError);
    }

    /** Accepts each record after 800 ms. */
    private final class Worker implements LinkHandler<ReceiveResponse> {
        final List<AcknowledgementResult> results = new ArrayList<>();
        private final SimulatedClient client;
        private final Link<ReceiveRequest> link;

        Worker(SimulatedClient client) {
            this.client = client;
            link = client.net().open(region.cluster().nodes().get(0).clientAddress(), Rpc.RECEIVE, this, client.loop());
            client.loop()
                    .execute(() -> link.send(ReceiveRequest.newBuilder()
                            .setStart(QueueWorkload.START)
                            .build()));
        }

        void grant(int credit) {
            link.send(ReceiveRequest.newBuilder().setCredit(credit).build());
        }

        @Override
        public void onMessage(ReceiveResponse response) {
            results.addAll(response.getResultsList());
            ReceiveRequest.Builder accepts = ReceiveRequest.newBuilder();
            response.getRecordsList()
                    .forEach(record -> accepts.addAcknowledgementsBuilder()
                            .setPartition(record.getPartition())
                            .setOffset(record.getOffset())
                            .setDeliveryCount(record.getDeliveryCount())
                            .setOutcome(QueueOutcome.QUEUE_OUTCOME_ACCEPT));
            if (accepts.getAcknowledgementsCount() > 0) {
                client.loop().schedule(800, () -> link.send(accepts.build()));
            }
        }

        @Override
        public void onClosed(Closed cause) {
            throw new AssertionError(cause);
        }
    }
}
