package io.lograft.metadata.op;

import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.metadata.v1.StoredSchema;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a cluster's new schema IDs far above those of the registries that its links copy. Mirrored records can carry an ID before its schema is
 * copied, and the source continues assigning IDs. Pure.
 */
@NullMarked
public final class LinkedSchemaIds {
    private static final int DISTANCE_MIN = 50_000;

    private LinkedSchemaIds() {}

    /** The ID to reserve when this one is imported, if any. */
    public static Optional<StoredSchema> afterImport(ClusterImage image, int id) {
        boolean linked = image.links().byName().values().stream()
                .anyMatch(link -> link.getLink().getSchemas());
        return linked && image.schemas().highestId() - id < DISTANCE_MIN ? above(image, id) : Optional.empty();
    }

    /** The distance depends on the cluster, so that two clusters that link to each other do not skip to the same ID. */
    static Optional<StoredSchema> above(ClusterImage image, int id) {
        long reserved = id + 2L * DISTANCE_MIN + Math.floorMod(image.clusterId().hashCode(), 2 * DISTANCE_MIN);
        return reserved > Integer.MAX_VALUE - DISTANCE_MIN
                ? Optional.empty()
                : Optional.of(StoredSchema.newBuilder().setId((int) reserved).build());
    }
}
