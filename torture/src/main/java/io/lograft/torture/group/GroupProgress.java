package io.lograft.torture.group;

import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.LograftClient;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.testkit.tls.ClientAccess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** How far both groups are, seen from outside. Used by one thread. */
public final class GroupProgress implements AutoCloseable {
    private final LograftClient client;
    private final List<TopicPartition> partitions;
    private final ResultStore store;

    /** @param directory of the members */
    public GroupProgress(ClientAccess access, String topic, int partitionCount, Path directory) {
        this.client = access.connect();
        this.partitions = IntStream.range(0, partitionCount)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        this.store = new ResultStore(directory);
    }

    /** The offset after the last record of each partition. */
    public Map<Integer, Long> ends() {
        try (Consumer consumer = client.consumer()) {
            Map<Integer, Long> ends = new TreeMap<>();
            consumer.endOffsets(partitions).forEach((partition, end) -> ends.put(partition.partition(), end));
            return ends;
        }
    }

    /** Null once both groups have read something of every partition. */
    public String obstacleToStart() {
        return obstacle(partitions.stream()
                .collect(TreeMap::new, (all, partition) -> all.put(partition.partition(), 1L), TreeMap::putAll));
    }

    /** Null once both groups have come to the end of every partition. */
    public String obstacleToEnd() {
        return obstacle(ends());
    }

    private String obstacle(Map<Integer, Long> wanted) {
        Map<TopicPartition, OffsetAndMetadata> committed =
                client.admin().listGroupOffsets(MemberApplication.COMMITTING).join();
        for (TopicPartition partition : partitions) {
            long end = wanted.get(partition.partition());
            OffsetAndMetadata offset = committed.get(partition);
            if (offset == null || offset.offset() < end) {
                return "the committing group is at " + offset + " in " + partition + ", wanted: " + end;
            }
            long stored = store.next(partition.partition());
            if (stored < end) {
                return "the storing group is at " + stored + " in " + partition + ", wanted: " + end;
            }
        }
        return null;
    }

    @Override
    public void close() {
        client.close();
    }
}
