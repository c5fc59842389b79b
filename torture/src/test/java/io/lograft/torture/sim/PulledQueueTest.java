package io.lograft.torture.sim;

import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_ACCEPT;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.client.core.Failures;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AcknowledgeRequest;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.DeleteGroupRequest;
import io.lograft.proto.v1.DeleteGroupResponse;
import io.lograft.proto.v1.DescribeGroupRequest;
import io.lograft.proto.v1.DescribeGroupResponse;
import io.lograft.proto.v1.PullRequest;
import io.lograft.proto.v1.PullResponse;
import io.lograft.proto.v1.QueuePartition;
import io.lograft.proto.v1.QueueRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code Pull} and {@code Acknowledge} through different nodes, with failures between them. */
@NullMarked
class PulledQueueTest {
    private static final long HOUR_MS = 3_600_000;
    private static final QueueDecision ACCEPT = QueueDecision.of(QUEUE_OUTCOME_ACCEPT);

    private final SimScheduler scheduler = new SimScheduler(1);
    private final Region region = new Region(new SimulatedCluster(scheduler, false), 'q');

    private void start(long batches, Map<String, String> settings) {
        scheduler.afterEachEvent(region.invariants()::check);
        region.start();
        region.createTopic(
                Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1", "flush", "ack"));
        region.call(
                Rpc.ALTER_CONFIG,
                AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setGroup(QueueWorkload.QUEUE))
                        .putAllSet(settings)
                        .build(),
                AlterConfigResponse::getError);
        region.writeBatches(batches);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void locksOutlastTheKillOfAnyNode(int killed) {
        start(30, Map.of());
        List<QueueRecord> held = pullAll(0);
        assertEquals(records(), held.size());

        region.cluster().nodes().get(killed).kill();
        int survivor = (killed + 1) % Simulation.NODES;
        List<QueueRecord> first = held.subList(0, held.size() / 2);
        assertEquals(Set.of(ErrorCode.NONE), decide(survivor, first, ACCEPT));
        assertEquals(List.of(), pullAll(survivor));
        assertEquals(
                Set.of(ErrorCode.NONE),
                decide((killed + 2) % Simulation.NODES, held.subList(first.size(), held.size()), ACCEPT));
        assertEquals(Set.of(ErrorCode.RECORD_FINISHED), decide(survivor, held, ACCEPT));
    }

    @Test
    void locksOutlastAPowerCutOfAllNodes() {
        start(30, Map.of());
        List<QueueRecord> held = pullAll(0);
        cutPower();
        assertEquals(Set.of(ErrorCode.NONE), decide(1, held, ACCEPT));
    }

    @Test
    void anExpiredLockCostsNoAttemptAndItsIdDecidesNothing() {
        start(1, Map.of());
        List<QueueRecord> late = pullAll(0);
        scheduler.runFor(31_000);
        List<QueueRecord> again = pullAll(1);
        assertEquals(late.size(), again.size());
        assertEquals(
                Set.of(1), again.stream().map(QueueRecord::getDeliveryCount).collect(Collectors.toSet()));
        assertEquals(Set.of(ErrorCode.RECORD_LOCKED), decide(2, late, QueueDecision.of(QUEUE_OUTCOME_RELEASE)));
        assertEquals(Set.of(ErrorCode.NONE), decide(2, again, ACCEPT));
    }

    @Test
    void aRecordThatCrashesItsWorkerTakesNoOtherAlong() {
        start(10, Map.of(QueueSettings.DELIVERY_LIMIT, "1"));
        List<QueueRecord> all = pullAll(0);
        scheduler.runFor(31_000);
        for (int i = 0; i < all.size(); i++) {
            List<QueueRecord> suspect = pull(i % Simulation.NODES);
            assertEquals(1, suspect.size());
            if (i > 0) {
                assertEquals(Set.of(ErrorCode.NONE), decide(0, suspect, ACCEPT));
            }
        }
        scheduler.runFor(31_000);
        assertEquals(List.of(), pullAll(0));
        assertEquals(1, sum(QueuePartition::getDiscarded));
    }

    @Test
    void retriedRecordsBeyondTheWindowHoldUpNoOtherAndReturnAfterAPowerCut() {
        start(1_500, Map.of(QueueSettings.WINDOW, "100"));
        QueueDecision later = new QueueDecision(QUEUE_OUTCOME_RELEASE, OptionalLong.of(120_000), "", 0);
        long records = records();
        assertEquals(records, decideAll(later, 1));
        assertEquals(records, sum(QueuePartition::getDelayed));

        cutPower();
        region.writeBatches(10);
        assertEquals(records() - records, decideAll(ACCEPT, 1));
        scheduler.runFor(120_000);
        assertEquals(records, sum(QueuePartition::getWaiting));
        assertEquals(records, decideAll(ACCEPT, 2));
    }

    @Test
    void aResetForgetsTheParkedRecords() {
        start(600, Map.of(QueueSettings.WINDOW, "100"));
        decideAll(new QueueDecision(QUEUE_OUTCOME_RELEASE, OptionalLong.of(HOUR_MS), "", 0), 1);
        scheduler.runFor(15_000);
        region.call(
                Rpc.DELETE_GROUP,
                DeleteGroupRequest.newBuilder().setGroup(QueueWorkload.QUEUE).build(),
                DeleteGroupResponse::getError);
        assertEquals(records(), decideAll(ACCEPT, 1));
        assertEquals(0, sum(QueuePartition::getDelayed));
    }

    @Test
    void anAcknowledgementCreatesNoQueue() {
        start(1, Map.of());
        assertEquals(Set.of(ErrorCode.UNKNOWN_GROUP), decide(0, List.of(QueueRecord.getDefaultInstance()), ACCEPT));
    }

    @Test
    void anAcknowledgementBeginsNoTopicInAQueueThatHasMembers() {
        start(1, Map.of());
        region.call(
                Rpc.CREATE_TOPIC,
                CreateTopicRequest.newBuilder()
                        .setName("other")
                        .setPartitions(1)
                        .build(),
                CreateTopicResponse::getError);
        List<QueueRecord> held = pullAll(0);
        AcknowledgeRequest wrong = AcknowledgeRequest.newBuilder()
                .setQueue(QueueWorkload.QUEUE)
                .setTopic("other")
                .addAcknowledgements(QueueDecisions.message(QueueRecord.getDefaultInstance(), ACCEPT))
                .build();
        assertEquals(
                ErrorCode.UNKNOWN_GROUP,
                Failures.code(call(1, Rpc.ACKNOWLEDGE, wrong).getResults(0).getError()));
        assertEquals(region.partitions().size(), sum(partition -> 1));
        assertEquals(Set.of(ErrorCode.NONE), decide(1, held, ACCEPT));
    }

    @Test
    void aReleaseMustEndBeforeRetentionDeletesTheRecord() {
        start(1, Map.of(QueueSettings.WINDOW, "100"));
        region.call(
                Rpc.ALTER_CONFIG,
                AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setTopic(Workload.TOPIC))
                        .putSet("retention.ms", "140000")
                        .build(),
                AlterConfigResponse::getError);
        region.writeBatches(300);
        QueueDecision later = new QueueDecision(QUEUE_OUTCOME_RELEASE, OptionalLong.of(80_000), "", 0);
        assertEquals(records(), decideAll(later, 1));
        scheduler.runFor(80_000);
        // Most of these records were parked, and the second window restores their locks.
        List<QueueRecord> held = pullAll(0);
        assertEquals(Set.of(ErrorCode.INVALID_REQUEST), decide(1, held, later));
        cutPower();
        assertEquals(Set.of(ErrorCode.INVALID_REQUEST), decide(1, held, later));
        assertEquals(
                Set.of(ErrorCode.NONE),
                decide(1, held, new QueueDecision(QUEUE_OUTCOME_RELEASE, OptionalLong.of(1_000), "", 0)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aPullIsNotEmptyWhileALeaderOrTheCoordinatorIsSilent(int silent) {
        start(30, Map.of());
        decideAll(new QueueDecision(QUEUE_OUTCOME_RELEASE, OptionalLong.of(5_000), "", 0), 1);
        int asked = (silent + 1) % Simulation.NODES;
        assertEquals(List.of(), pull(asked));
        scheduler.runFor(5_000);
        List<SimulatedNode> nodes = region.cluster().nodes();
        region.cluster()
                .network()
                .isolate(
                        nodes.get(silent).node(),
                        nodes.stream().map(SimulatedNode::node).toList());

        long pulled = 0;
        for (boolean empty = false; !empty; ) {
            List<PullResponse> replies = new ArrayList<>();
            List<Closed> failures = new ArrayList<>();
            begin(asked, Rpc.PULL, pullRequest(0), replies, failures);
            scheduler.runUntil("the pull ends", () -> replies.size() + failures.size() > 0, Simulation.WAIT_MS);
            failures.forEach(cause -> assertTrue(cause.code().retriable(), cause.toString()));
            pulled += replies.stream().mapToInt(PullResponse::getRecordsCount).sum();
            empty = replies.contains(PullResponse.getDefaultInstance());
        }
        assertEquals(records(), pulled);
    }

    private long records() {
        scheduler.runFor(100);
        return region.ends().stream().mapToLong(end -> end).sum();
    }

    private void cutPower() {
        region.cluster()
                .nodes()
                .forEach(node -> node.crash(scheduler.rng("power " + node.node().name())));
        region.cluster().nodes().forEach(SimulatedNode::restart);
        region.await("Progress", region.cluster()::isHealed);
    }

    /** Returns how many records there were, all in this attempt. */
    private long decideAll(QueueDecision decision, int attempt) {
        long count = 0;
        for (List<QueueRecord> held = pull(0); !held.isEmpty(); held = pull(0)) {
            held.forEach(record -> assertEquals(attempt, record.getDeliveryCount()));
            assertEquals(Set.of(ErrorCode.NONE), decide(1, held, decision));
            count += held.size();
        }
        return count;
    }

    private long sum(ToLongFunction<QueuePartition> figure) {
        DescribeGroupRequest request =
                DescribeGroupRequest.newBuilder().setGroup(QueueWorkload.QUEUE).build();
        return region
                .call(Rpc.DESCRIBE_GROUP, request, DescribeGroupResponse::getError)
                .getQueuePartitionsList()
                .stream()
                .mapToLong(figure)
                .sum();
    }

    private List<QueueRecord> pullAll(int node) {
        List<QueueRecord> all = new ArrayList<>();
        for (List<QueueRecord> next = pull(node); !next.isEmpty(); next = pull(node)) {
            all.addAll(next);
        }
        return all;
    }

    private List<QueueRecord> pull(int node) {
        return call(node, Rpc.PULL, pullRequest(2_000)).getRecordsList();
    }

    private static PullRequest pullRequest(int waitMs) {
        return PullRequest.newBuilder()
                .setQueue(QueueWorkload.QUEUE)
                .setTopic(Workload.TOPIC)
                .setMaxRecords(1_000)
                .setWaitMs(waitMs)
                .build();
    }

    private Set<ErrorCode> decide(int node, List<QueueRecord> records, QueueDecision decision) {
        AcknowledgeRequest.Builder request =
                AcknowledgeRequest.newBuilder().setQueue(QueueWorkload.QUEUE).setTopic(Workload.TOPIC);
        records.forEach(record -> request.addAcknowledgements(QueueDecisions.message(record, decision)));
        return call(node, Rpc.ACKNOWLEDGE, request.build()).getResultsList().stream()
                .map(result -> Failures.code(result.getError()))
                .collect(Collectors.toSet());
    }

    /** Makes one attempt, which must succeed. */
    private <Q, P> P call(int node, CallType<Q, P> type, Q request) {
        List<P> replies = new ArrayList<>();
        List<Closed> failures = new ArrayList<>();
        begin(node, type, request, replies, failures);
        scheduler.runUntil(type.name() + " ends", () -> replies.size() + failures.size() > 0, Simulation.WAIT_MS);
        assertEquals(List.of(), failures);
        return replies.get(0);
    }

    private <Q, P> void begin(int node, CallType<Q, P> type, Q request, List<P> replies, List<Closed> failures) {
        SimulatedClient client = region.operator().client();
        CallHandler<P> handler = new CallHandler<>() {
            @Override
            public void onReply(P reply) {
                replies.add(reply);
            }

            @Override
            public void onFailure(Closed cause) {
                failures.add(cause);
            }
        };
        Address address = region.cluster().clientAddresses().get(node);
        client.loop().execute(() -> client.net().call(address, type, request, 30_000, client.loop(), handler));
    }
}
