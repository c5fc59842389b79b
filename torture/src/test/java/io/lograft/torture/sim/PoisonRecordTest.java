package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Closed;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.DescribeGroupRequest;
import io.lograft.proto.v1.DescribeGroupResponse;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueuePartition;
import io.lograft.proto.v1.QueueRecord;
import io.lograft.proto.v1.ReceiveRequest;
import io.lograft.proto.v1.ReceiveResponse;
import io.lograft.torture.queue.QueueHistory.Place;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One record crashes a worker that holds records of two leaders. The worker is restarted each time. */
@NullMarked
class PoisonRecordTest {
    private static final Place POISON = new Place(0, 1);
    private static final long HANDLER_MS = 50;

    /** Longer than the first backoffs, so that the poison record is due whenever the worker returns. */
    private static final long RESTART_MS = 5_000;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final Region region = new Region(new SimulatedCluster(scheduler, false), 'q');
    private final Set<Place> handled = new HashSet<>();
    private final Set<Integer> attemptsOfOthers = new HashSet<>();
    private int lastAttemptOfPoison;
    private long records;

    @BeforeEach
    void fillTheTopic() {
        scheduler.afterEachEvent(region.invariants()::check);
        region.start();
        region.createTopic(Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1"));
        region.writeBatches(30);
        records = region.ends().stream().mapToLong(Long::longValue).sum();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "1, 30", "3, 10"})
    void onlyThePoisonRecordReachesTheLimit(int limit, int credit) {
        region.call(
                Rpc.ALTER_CONFIG,
                AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setGroup(QueueWorkload.QUEUE))
                        .putSet(QueueSettings.DELIVERY_LIMIT, Integer.toString(limit))
                        .build(),
                AlterConfigResponse::getError);
        work(credit);

        region.await("Progress", () -> handled.size() == records - 1 && lastAttemptOfPoison == limit);
        scheduler.runFor(3 * RESTART_MS);
        assertEquals(List.of(1L, limit, Set.of(1)), List.of(discarded(), lastAttemptOfPoison, attemptsOfOthers));
    }

    @Test
    void byDefaultTheOthersAreHandledAndNothingIsDiscarded() {
        work(10);

        region.await("Progress", () -> handled.size() == records - 1 && lastAttemptOfPoison > 5);
        assertEquals(0, discarded());
    }

    private void work(int credit) {
        SimulatedClient client = new SimulatedClient(region.cluster(), "worker");
        client.loop().execute(() -> new Worker(client, credit).start());
    }

    private long discarded() {
        return region
                .call(
                        Rpc.DESCRIBE_GROUP,
                        DescribeGroupRequest.newBuilder()
                                .setGroup(QueueWorkload.QUEUE)
                                .build(),
                        DescribeGroupResponse::getError)
                .getQueuePartitionsList()
                .stream()
                .mapToLong(QueuePartition::getDiscarded)
                .sum();
    }

    /** Handles one record after the other, until it crashes. */
    private final class Worker implements LinkHandler<ReceiveResponse> {
        private final SimulatedClient client;
        private final int credit;
        private final Link<ReceiveRequest> link;
        private final ArrayDeque<QueueRecord> backlog = new ArrayDeque<>();

        Worker(SimulatedClient client, int credit) {
            this.client = client;
            this.credit = credit;
            this.link = client.net().open(region.cluster().clientAddresses().get(0), Rpc.RECEIVE, this, client.loop());
        }

        void start() {
            link.send(ReceiveRequest.newBuilder()
                    .setStart(QueueWorkload.START)
                    .setCredit(credit)
                    .build());
            handleNext();
        }

        @Override
        public void onMessage(ReceiveResponse response) {
            backlog.addAll(response.getRecordsList());
        }

        private void handleNext() {
            QueueRecord record = backlog.poll();
            if (record != null && new Place(record.getPartition(), record.getOffset()).equals(POISON)) {
                lastAttemptOfPoison = record.getDeliveryCount();
                client.loop().schedule(HANDLER_MS, link::close);
                client.loop().schedule(RESTART_MS, () -> new Worker(client, credit).start());
                return;
            }
            if (record != null) {
                accept(record);
            }
            client.loop().schedule(HANDLER_MS, this::handleNext);
        }

        private void accept(QueueRecord record) {
            handled.add(new Place(record.getPartition(), record.getOffset()));
            attemptsOfOthers.add(record.getDeliveryCount());
            link.send(ReceiveRequest.newBuilder()
                    .addAcknowledgements(QueueAcknowledgement.newBuilder()
                            .setPartition(record.getPartition())
                            .setOffset(record.getOffset())
                            .setOutcome(QueueOutcome.QUEUE_OUTCOME_ACCEPT))
                    .setCredit(1)
                    .build());
        }

        @Override
        public void onClosed(Closed cause) {}
    }
}
