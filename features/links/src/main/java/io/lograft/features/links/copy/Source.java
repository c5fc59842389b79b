package io.lograft.features.links.copy;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.proto.v1.Acl;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The cluster that a link reads. Used on the links' loop, where its futures complete. They fail with a {@link LograftException}. */
public interface Source extends AutoCloseable {
    /** Makes connections, on the links' loop. */
    interface Factory {
        /** Does not wait for a connection. Throws INVALID_CONFIG for a property that it cannot honour. */
        Source open(List<Address> bootstrap, Map<String, String> properties);
    }

    record Cluster(String id, List<Address> brokers, Map<String, Topic> topics) {}

    /**
     * A topic.
     *
     * @param id empty if the source has no topic IDs
     * @param led the partitions that have a leader, by index
     */
    record Topic(String name, ByteString id, int partitions, Map<Integer, Partition> led, boolean readable) {}

    record Partition(TopicPartition name, ByteString topicId, Address leader, int leaderEpoch) {}

    record Read(Partition partition, long offset, int bytesMax) {}

    /**
     * The result of one read.
     *
     * @param batches whole batches, perhaps followed by part of one
     */
    record Fetched(ErrorCode error, String message, long start, long highWatermark, ByteBuffer batches) {
        /** The source has said nothing about the partition. */
        public static final Fetched NOTHING = new Fetched(ErrorCode.NONE, "", -1, -1, ByteBuffer.allocate(0));
    }

    /** The end of the newest leader epoch that is not above the one asked for; both -1 if the leader knows none. */
    record EpochEnd(int epoch, long offset) {}

    enum Bound {
        START,
        HIGH_WATERMARK,
        LAST_STABLE
    }

    /** {@code explicit} names the values that are not the source's defaults. */
    record Settings(Map<String, String> values, Set<String> explicit) {}

    /** {@code type} is the group's protocol type, such as {@code consumer} or {@code share}. */
    record Group(String name, String type, Address coordinator) {
        public boolean isQueue() {
            return type.equals("share");
        }
    }

    record Committed(long offset, String metadata) {}

    /**
     * What a link does not copy.
     *
     * @param users those with a SCRAM password
     * @param quotas -1 if the source does not list them
     */
    record Accounts(Set<String> users, int quotas, int delegationTokens) {}

    /** From now on, an address at which another cluster responds counts as failed. An empty ID stands for any cluster. */
    void expect(String clusterId);

    /** These topics, as far as they exist; all for null. Requests for settings, ACLs and accounts go to the broker that responded. */
    CompletableFuture<Cluster> describe(@Nullable Collection<String> topics);

    /** These topics, as far as this broker knows them. */
    CompletableFuture<Cluster> describeAt(Address broker, Collection<String> topics);

    /** Reads uncommitted records up to the high watermark, from partitions with one leader. The results are in the same order. */
    CompletableFuture<List<Fetched>> fetch(List<Read> reads, int bytesMax, int waitMs);

    CompletableFuture<Map<TopicPartition, Long>> offsets(Collection<Partition> partitions, Bound bound);

    CompletableFuture<EpochEnd> epochEnd(Partition partition, int epoch);

    /** By topic, without those that the source refuses. No keys stand for all. */
    CompletableFuture<Map<String, Settings>> settings(Collection<String> topics, List<String> keys);

    CompletableFuture<List<Group>> groups();

    /** The broker that coordinates a group of this name, whether or not there is one. Empty if the link may not describe it. */
    CompletableFuture<Optional<Address>> coordinator(String group);

    CompletableFuture<Settings> groupSettings(Group group);

    /** At least those of these topics. For a queue, its start offsets. */
    CompletableFuture<Map<TopicPartition, Committed>> committed(Group group, Set<String> topics);

    /** Those of these partitions for which the group's coordinator says that it has no offset. Fails if it refuses one. */
    CompletableFuture<Set<TopicPartition>> withoutOffset(Group group, Set<TopicPartition> partitions);

    /** The topics that are assigned to the group's members. */
    CompletableFuture<Set<String>> assigned(Group group);

    /** Empty if the source has no authorizer. */
    CompletableFuture<List<Acl>> acls();

    /** Leaves out what the source cannot or will not tell. */
    CompletableFuture<Accounts> accounts();

    /** The bytes of each partition's largest replica. */
    CompletableFuture<Map<TopicPartition, Long>> sizes();

    @Override
    void close();
}
