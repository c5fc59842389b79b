package io.lograft.torture.sim;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.metadata.v1.PartitionMirror;
import io.lograft.proto.metadata.v1.TopicMirror;
import io.lograft.proto.v1.AlterLinkRequest;
import io.lograft.proto.v1.AlterLinkResponse;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.CommitOffsetsRequest;
import io.lograft.proto.v1.CommitOffsetsResponse;
import io.lograft.proto.v1.CreateLinkRequest;
import io.lograft.proto.v1.CreateLinkResponse;
import io.lograft.proto.v1.DeleteTopicRequest;
import io.lograft.proto.v1.DeleteTopicResponse;
import io.lograft.proto.v1.ElectLeadersRequest;
import io.lograft.proto.v1.ElectLeadersResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.FetchOffsetsRequest;
import io.lograft.proto.v1.FetchOffsetsResponse;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.PromoteLinkRequest;
import io.lograft.proto.v1.PromoteLinkResponse;
import io.lograft.proto.v1.TopicPartitions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** A linked or tiered cluster, with its administrator and an application that writes plain records and commits offsets. */
@NullMarked
final class Region {
    static final int PARTITIONS = TransactionWorkload.PARTITIONS;
    private static final String LINK = "link";

    private final SimulatedCluster cluster;
    private final SimScheduler scheduler;
    private final byte writer;
    private final SimulatedClient client;
    private final Operator operator;
    private final LinkInvariants invariants;
    private final SimRng rng;
    private final List<FaultInjector> injectors = new ArrayList<>();
    private Supplier<List<RecordHeader>> headers = List::of;
    private boolean writing;
    private boolean hurrying;
    private int unanswered;
    private int written;
    private int acknowledged;

    Region(SimulatedCluster cluster, char name) {
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.writer = (byte) name;
        this.operator = Operator.of(cluster, name + "-client");
        this.client = operator.client();
        this.invariants = new LinkInvariants(cluster, writer);
        this.rng = scheduler.rng("region " + name);
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    LinkInvariants invariants() {
        return invariants;
    }

    Operator operator() {
        return operator;
    }

    int acknowledged() {
        return acknowledged;
    }

    void start() {
        cluster.start();
        await("Progress", cluster::isHealed);
        operator.useOneOffsetsPartition();
        operator.createOffsetsTopic();
        client.loop().execute(this::write);
    }

    void createTopic() {
        createTopic(Map.of());
    }

    void createTopic(Map<String, String> settings) {
        Map<String, String> configs = operator.transactionalConfigs();
        configs.putAll(settings);
        operator.createTopic(Workload.TOPIC, PARTITIONS, configs);
        await("Progress", cluster::isHealed);
    }

    void deleteTopic() {
        call(
                Rpc.DELETE_TOPIC,
                DeleteTopicRequest.newBuilder().setName(Workload.TOPIC).build(),
                DeleteTopicResponse::getError);
    }

    /** Empty while the topic does not exist. */
    List<TopicIdPartition> partitions() {
        TopicImage topic = cluster.newestImage().topic(Workload.TOPIC);
        return topic == null ? List.of() : KafkaLoad.partitionsOf(topic.id(), PARTITIONS);
    }

    List<LogLedger> ledgers() {
        return partitions().stream().map(invariants::ledger).toList();
    }

    List<Long> ends() {
        return ledgers().stream().map(LogLedger::end).toList();
    }

    TopicMirror mirror() {
        return partitions().isEmpty()
                ? TopicMirror.getDefaultInstance()
                : cluster.newestImage().links().of(partitions().get(0).topicId());
    }

    List<String> stops() {
        return mirror().getPartitionsList().stream()
                .map(PartitionMirror::getStopped)
                .filter(reason -> !reason.isEmpty())
                .toList();
    }

    void linkFrom(Region source) {
        invariants.mirrors(source.ledgers()::get);
        ClusterLink.Builder link = ClusterLink.newBuilder()
                .setName(LINK)
                .setTruncate(true)
                .setBootstrapServers(source.cluster.clientAddresses().stream()
                        .map(Address::toString)
                        .collect(Collectors.joining(",")));
        call(Rpc.CREATE_LINK, CreateLinkRequest.newBuilder().setLink(link).build(), CreateLinkResponse::getError);
    }

    void alterLink(AlterLinkRequest.Builder change) {
        call(Rpc.ALTER_LINK, change.setName(LINK).build(), AlterLinkResponse::getError);
    }

    /** Repeats the request until it succeeds. */
    void promote(boolean force) {
        await(
                "Progress",
                () -> !call(
                                Rpc.PROMOTE_LINK,
                                PromoteLinkRequest.newBuilder()
                                        .setName(LINK)
                                        .setForce(force)
                                        .build(),
                                PromoteLinkResponse::getError)
                        .hasError());
    }

    /** Once all nodes are in service, accepts what their disks have lost. */
    void acceptLoss() {
        await("Progress", () -> cluster.nodes().stream().allMatch(node -> node.isInService(cluster.newestImage())));
        // The region's own client may have been killed with the nodes.
        Operator.of(cluster, (char) writer + "-operator")
                .calls()
                .await(
                        Rpc.ELECT_LEADERS,
                        ElectLeadersRequest.newBuilder().setAcceptLoss(true).build(),
                        ElectLeadersResponse::getError);
    }

    void inject(List<Fault> faults) {
        injectors.add(new FaultInjector(
                cluster,
                new TopicAdmin(client, PARTITIONS, Simulation.NODES),
                invariants::committedEnd,
                () -> false,
                silenceMs -> {}));
        injectors.get(injectors.size() - 1).start(faults);
    }

    void heal() {
        injectors.forEach(FaultInjector::heal);
    }

    /** The application also tries to write while the topic is a copy. */
    void startWriting() {
        writing = true;
    }

    /** From now on, each record has the next of these. */
    void useHeaders(Supplier<List<RecordHeader>> next) {
        headers = next;
    }

    void writeBatches(long count) {
        long enough = acknowledged + count;
        writing = true;
        hurrying = true;
        await("Progress", () -> acknowledged >= enough);
        stopWriting();
    }

    void stopWriting() {
        writing = false;
        await("Progress", () -> unanswered == 0);
    }

    private void write() {
        if (writing && unanswered < 4 && !partitions().isEmpty()) {
            BatchBuilder batch = new BatchBuilder(256, 256);
            for (int count = 1 + rng.nextInt(3); count > 0; count--) {
                batch.tryAppend(
                        client.loop().clock().wallMs(),
                        TransactionHistory.key(rng),
                        ByteBuffer.allocate(1 + Integer.BYTES)
                                .put(writer)
                                .putInt(written++)
                                .array(),
                        headers.get());
            }
            unanswered++;
            operator.calls()
                    .produce(
                            "",
                            partitions().get(rng.nextInt(PARTITIONS)),
                            ByteString.copyFrom(batch.build(
                                    BatchLayout.NO_PRODUCER_ID,
                                    BatchLayout.NO_PRODUCER_EPOCH,
                                    BatchLayout.NO_SEQUENCE)),
                            code -> {
                                unanswered--;
                                acknowledged += code == ErrorCode.NONE ? 1 : 0;
                            });
        }
        client.loop().schedule(hurrying ? 5 : rng.between(10, 150), this::write);
    }

    /** For the first partition. */
    void commit(String group, long offset) {
        call(
                Rpc.COMMIT_OFFSETS,
                CommitOffsetsRequest.newBuilder()
                        .setGroup(group)
                        .addOffsets(
                                GroupOffset.newBuilder().setTopicId(topicId()).setOffset(offset))
                        .build(),
                CommitOffsetsResponse::getError);
    }

    /** For the first partition; -1 for none. */
    long committed(String group) {
        FetchOffsetsResponse response = call(
                Rpc.FETCH_OFFSETS,
                FetchOffsetsRequest.newBuilder()
                        .setGroup(group)
                        .addPartitions(TopicPartitions.newBuilder()
                                .setTopicId(topicId())
                                .addPartitions(0))
                        .build(),
                FetchOffsetsResponse::getError);
        return response.getOffsetsCount() == 0 ? -1 : response.getOffsets(0).getOffset();
    }

    private ByteString topicId() {
        return ByteString.copyFrom(partitions().get(0).topicId().toBytes());
    }

    <Q, P> P call(CallType<Q, P> type, Q request, Function<P, Error> error) {
        return operator.calls().await(type, request, error);
    }

    void await(String invariant, BooleanSupplier condition) {
        cluster.await(invariant, condition, () -> "the topic ends at " + ends() + " and has " + mirror());
    }

    /** Committed batches are the copied ones. */
    Coverage coverage() {
        return cluster.coverage(
                invariants.copiedBatches(), acknowledged, 0, invariants.readRecords(), cluster.leaderEpochs(), 0);
    }
}
