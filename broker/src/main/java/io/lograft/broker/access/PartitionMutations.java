package io.lograft.broker.access;

import com.google.protobuf.Message;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.v1.AddPartitionsRequest;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.DeleteTopicRequest;

/** Counts what {@code controller_mutation_rate} limits. Pure. */
final class PartitionMutations {
    /** A request for more is refused, and must not cost its caller hours. */
    private static final int PARTITIONS_MAX = 10_000;

    private PartitionMutations() {}

    /** The partitions that the request creates or deletes if it succeeds. */
    static long of(Message request, ClusterImage image) {
        long partitions = 0;
        if (request instanceof CreateTopicRequest create
                && !create.getValidateOnly()
                && image.topic(create.getName()) == null) {
            partitions = Math.max(1, Math.max(create.getPartitions(), create.getAssignmentsCount()));
        } else if (request instanceof AddPartitionsRequest add && !add.getValidateOnly()) {
            int present = partitions(image, add.getName());
            partitions = present == 0 ? 0 : Math.max(0, add.getPartitions() - (long) present);
        } else if (request instanceof DeleteTopicRequest delete && !delete.getValidateOnly()) {
            partitions = partitions(image, delete.getName());
        }
        return partitions > PARTITIONS_MAX ? 0 : partitions;
    }

    private static int partitions(ClusterImage image, String name) {
        TopicImage topic = image.topic(name);
        return topic == null ? 0 : topic.partitions().size();
    }
}
