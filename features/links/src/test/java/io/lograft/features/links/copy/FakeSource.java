package io.lograft.features.links.copy;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicPartition;
import io.lograft.dataplane.api.group.MemberRequest.Settings;
import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.replica.Partition;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.Cluster;
import io.lograft.proto.v1.Group;
import io.lograft.proto.v1.Topic;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** A source whose responses a test sets. Its topics have one partition. */
final class FakeSource implements Source {
    static final Address BROKER = new Address("source", 9092);
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    final Map<String, Topic> topics = new TreeMap<>();
    final Map<String, String> settings = new TreeMap<>();
    final Map<String, String> origin = new TreeMap<>();
    final Map<String, String> queueSettings = new TreeMap<>();
    final Map<Bound, Long> bounds = new EnumMap<>(Map.of(Bound.START, 0L));
    final Map<Group, Map<TopicPartition, Committed>> committed = new LinkedHashMap<>();
    final Set<String> assigned = new TreeSet<>();

    /** Groups that the link may not describe, and groups whose coordinator fails. */
    final Set<String> hidden = new TreeSet<>();

    final Set<String> failing = new TreeSet<>();

    EpochEnd epochEnd = new EpochEnd(-1, -1);
    Fetched fetched = Fetched.NOTHING;
    boolean down;

    static RecordBatch batch(long offset, int records, long producerId, long timestampMs) {
        BatchBuilder builder = new BatchBuilder(128, 1 << 10);
        for (int i = 0; i < records; i++) {
            builder.tryAppend(timestampMs, null, new byte[] {1}, List.of());
        }
        RecordBatch batch = RecordBatch.of(builder.build(producerId, (short) 0, 0));
        batch.stamp(offset, 0);
        return batch;
    }

    static ByteBuffer bytes(RecordBatch... batches) {
        ByteBuffer all = ByteBuffer.allocate(1 << 12);
        for (RecordBatch batch : batches) {
            all.put(batch.buffer().slice(batch.position(), batch.sizeInBytes()));
        }
        return all.flip();
    }

    static Fetched fetched(long highWatermark, RecordBatch... batches) {
        return new Fetched(ErrorCode.NONE, "", 0, highWatermark, bytes(batches));
    }

    Topic create(String name, long id) {
        ByteString topicId = TestImages.bytes(new TopicId(99, id));
        Partition partition = new Partition(new TopicPartition(name, 0), topicId, BROKER, 0);
        Topic topic = new Topic(name, topicId, 1, Map.of(0, partition), true);
        topics.put(name, topic);
        return topic;
    }

    void endAt(long offset) {
        bounds.putAll(Map.of(Bound.HIGH_WATERMARK, offset, Bound.LAST_STABLE, offset));
    }

    void commit(String group, String type, long offset) {
        committed.put(new Group(group, type, BROKER), Map.of(ORDERS, new Committed(offset, "")));
    }

    private <T> CompletableFuture<T> respond(T response) {
        return down
                ? failedFuture(new LograftException(ErrorCode.NOT_READY, "the source is down"))
                : completedFuture(response);
    }

    @Override
    public void expect(String clusterId) {
        assertEquals(LinkedCluster.SOURCE_ID, clusterId);
    }

    @Override
    public CompletableFuture<Cluster> describe(Collection<String> names) {
        Map<String, Topic> found = new TreeMap<>(topics);
        found.keySet().removeIf(name -> names != null && !names.contains(name));
        return respond(new Cluster(LinkedCluster.SOURCE_ID, List.of(BROKER), found));
    }

    @Override
    public CompletableFuture<Cluster> describeAt(Address broker, Collection<String> names) {
        return describe(names);
    }

    @Override
    public CompletableFuture<List<Fetched>> fetch(List<Read> reads, int bytesMax, int waitMs) {
        return respond(List.of(fetched));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> offsets(Collection<Partition> partitions, Bound bound) {
        return respond(partitions.stream()
                .filter(partition -> bounds.containsKey(bound))
                .collect(Collectors.toMap(Partition::name, partition -> bounds.get(bound))));
    }

    @Override
    public CompletableFuture<EpochEnd> epochEnd(Partition partition, int epoch) {
        return respond(epochEnd);
    }

    @Override
    public CompletableFuture<Map<String, Settings>> settings(Collection<String> names, List<String> keys) {
        Map<String, String> values = keys.isEmpty() ? settings : origin;
        return respond(names.stream()
                .collect(Collectors.toMap(name -> name, name -> new Settings(values, values.keySet()))));
    }

    @Override
    public CompletableFuture<List<Group>> groups() {
        return respond(List.copyOf(committed.keySet()));
    }

    @Override
    public CompletableFuture<Optional<Address>> coordinator(String group) {
        return respond(Optional.of(BROKER).filter(broker -> !hidden.contains(group)));
    }

    @Override
    public CompletableFuture<Settings> groupSettings(Group group) {
        return respond(new Settings(queueSettings, queueSettings.keySet()));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Committed>> committed(Group group, Set<String> names) {
        return respond(committed.get(group));
    }

    @Override
    public CompletableFuture<Set<TopicPartition>> withoutOffset(Group group, Set<TopicPartition> partitions) {
        return failing.contains(group.name())
                ? failedFuture(new LograftException(ErrorCode.NOT_READY, "the coordinator is loading"))
                : respond(committed.containsKey(group) ? Set.of() : Set.copyOf(partitions));
    }

    @Override
    public CompletableFuture<Set<String>> assigned(Group group) {
        return respond(assigned);
    }

    @Override
    public CompletableFuture<List<Acl>> acls() {
        throw new AssertionError("the link copies no ACLs");
    }

    @Override
    public CompletableFuture<Accounts> accounts() {
        throw new AssertionError("only a check asks for accounts");
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> sizes() {
        throw new AssertionError("only a check asks for sizes");
    }

    @Override
    public void close() {
        down = true;
    }
}
