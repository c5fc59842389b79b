package io.lograft.features.links.copy;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicPartition;
import io.lograft.proto.v1.Acl;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/** Keeps a source's malformed or incomplete responses from being taken for defects of this node, which would stop it. */
public record CheckedSource(Source source, EventLoop loop) implements Source {
    private static final Logger LOG = LogManager.getLogger(CheckedSource.class);

    /** Runs code that interprets what another system has sent. Any exception that it throws becomes a failure of that request. */
    public static <T> CompletableFuture<T> read(EventLoop loop, Supplier<CompletableFuture<T>> request) {
        return LoopFutures.attempt(request).exceptionally(failure -> {
            Throwable cause = LoopFutures.unwrap(failure);
            if (cause instanceof LograftException || !(cause instanceof Exception)) {
                throw LoopFutures.expected(cause);
            }
            LOG.debug("A link could not use the response of its source.", cause);
            loop.onContainedDefect(cause);
            throw new LograftException(
                    ErrorCode.NOT_READY,
                    "the source's response cannot be used (" + cause
                            + "); check the source, and report this if it is healthy",
                    cause);
        });
    }

    private <T> CompletableFuture<T> read(Supplier<CompletableFuture<T>> request) {
        return read(loop, request);
    }

    private static Map<TopicPartition, Long> requireAll(
            Collection<Partition> partitions, Map<TopicPartition, Long> offsets) {
        for (Partition partition : partitions) {
            if (!offsets.containsKey(partition.name())) {
                throw new LograftException(
                        ErrorCode.NOT_READY, "the source returned no offset for " + partition.name());
            }
        }
        return offsets;
    }

    /** Old brokers stored an offset for any partition number. */
    private static Map<TopicPartition, Committed> withoutNegativePartitions(Map<TopicPartition, Committed> offsets) {
        Map<TopicPartition, Committed> valid = new TreeMap<>(offsets);
        valid.keySet().removeIf(partition -> partition.partition() < 0);
        return valid;
    }

    @Override
    public void expect(String clusterId) {
        source.expect(clusterId);
    }

    @Override
    public CompletableFuture<Cluster> describe(@Nullable Collection<String> topics) {
        return read(() -> source.describe(topics));
    }

    @Override
    public CompletableFuture<Cluster> describeAt(Address broker, Collection<String> topics) {
        return read(() -> source.describeAt(broker, topics));
    }

    @Override
    public CompletableFuture<List<Fetched>> fetch(List<Read> reads, int bytesMax, int waitMs) {
        return read(() -> source.fetch(reads, bytesMax, waitMs));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> offsets(Collection<Partition> partitions, Bound bound) {
        return read(() -> source.offsets(partitions, bound).thenApply(found -> requireAll(partitions, found)));
    }

    @Override
    public CompletableFuture<EpochEnd> epochEnd(Partition partition, int epoch) {
        return read(() -> source.epochEnd(partition, epoch));
    }

    @Override
    public CompletableFuture<Map<String, Settings>> settings(Collection<String> topics, List<String> keys) {
        return read(() -> source.settings(topics, keys));
    }

    @Override
    public CompletableFuture<List<Group>> groups() {
        return read(() -> source.groups());
    }

    @Override
    public CompletableFuture<Optional<Address>> coordinator(String group) {
        return read(() -> source.coordinator(group));
    }

    @Override
    public CompletableFuture<Settings> groupSettings(Group group) {
        return read(() -> source.groupSettings(group));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Committed>> committed(Group group, Set<String> topics) {
        return read(() -> source.committed(group, topics).thenApply(CheckedSource::withoutNegativePartitions));
    }

    @Override
    public CompletableFuture<Set<TopicPartition>> withoutOffset(Group group, Set<TopicPartition> partitions) {
        return read(() -> source.withoutOffset(group, partitions));
    }

    @Override
    public CompletableFuture<Set<String>> assigned(Group group) {
        return read(() -> source.assigned(group));
    }

    @Override
    public CompletableFuture<List<Acl>> acls() {
        return read(() -> source.acls());
    }

    @Override
    public CompletableFuture<Accounts> accounts() {
        return read(() -> source.accounts());
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> sizes() {
        return read(() -> source.sizes());
    }

    @Override
    public void close() {
        source.close();
    }
}
