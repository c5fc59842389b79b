package io.lograft.cli.shell;

import static io.lograft.cli.shell.Entry.folder;
import static io.lograft.cli.shell.Entry.leaf;
import static io.lograft.cli.shell.Entry.named;

import io.lograft.client.PartitionDescription;
import io.lograft.client.TopicDescription;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One topic in {@code /brokers/topics}. */
final class TopicTree {
    private final Metadata metadata;
    private final String name;

    TopicTree(Metadata metadata, String name) {
        this.metadata = metadata;
        this.name = name;
    }

    Entry root() {
        return folder("A topic.", named("partitions", folder("Its partitions.", this::partitions)))
                .saying(this::fields);
    }

    private Fields fields() {
        TopicDescription topic = metadata.topic(name);
        if (topic == null) {
            return Fields.NONE;
        }
        Map<String, List<Integer>> replicas = new LinkedHashMap<>();
        topic.partitions().forEach(each -> replicas.put(String.valueOf(each.partition()), each.replicas()));
        return Fields.NONE.with("topicId", topic.id().toString()).with("partitions", replicas);
    }

    private Map<String, Entry> partitions() {
        Map<String, Entry> partitions = new LinkedHashMap<>();
        TopicDescription topic = metadata.topic(name);
        if (topic != null) {
            for (PartitionDescription partition : topic.partitions()) {
                partitions.put(
                        String.valueOf(partition.partition()),
                        folder(
                                "A partition.",
                                named("state", leaf("Its leader and in-sync replicas.", () -> state(partition)))));
            }
        }
        return partitions;
    }

    private static Fields state(PartitionDescription partition) {
        return Fields.NONE
                .with("leader", partition.leader() < 0 ? null : partition.leader())
                .with("leaderEpoch", partition.leaderEpoch())
                .with("isr", partition.isr())
                .with("elr", partition.elr())
                .with("replicas", partition.replicas())
                .with("partitionEpoch", partition.partitionEpoch());
    }
}
