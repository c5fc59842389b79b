package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.v1.CreateTopicRequest;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Holds back new topics that would get fewer replicas only because a voter's broker has not registered yet. Pure. */
@NullMarked
public final class StartingBrokers {
    private StartingBrokers() {}

    /** Whether the request creates a topic that could use more brokers than are registered. */
    public static boolean couldUseMore(ClusterImage image, ControlRequest request) {
        return wanted(image, request) > NewReplicas.members(image).size();
    }

    /**
     * NOT_READY if the request should wait.
     *
     * @param expected voters that are not known to lack the role {@code broker}
     */
    public static Outcome check(ClusterImage image, ControlRequest request, Collection<Integer> expected) {
        List<Integer> missing = expected.stream()
                .filter(id -> image.broker(id) == null)
                .sorted()
                .toList();
        if (missing.isEmpty() || !couldUseMore(image, request)) {
            return Outcome.DONE;
        }
        return Outcome.of(
                ErrorCode.NOT_READY,
                "the topic cannot get its full replication factor yet: nodes " + missing
                        + " have not registered as brokers; start them, or choose a lower replication factor");
    }

    private static long wanted(ClusterImage image, ControlRequest request) {
        CreateTopicRequest creation = request.getCreateTopic();
        if (request.hasCreateTopic() && image.topic(creation.getName()) != null) {
            return 0;
        }
        if (creation.getReplicationFactor() != 0) {
            return Integer.toUnsignedLong(creation.getReplicationFactor());
        }
        boolean createsMirror = request.getLinkChange().hasFollow()
                && image.topic(request.getLinkChange().getFollow().getName()) == null;
        boolean byDefault = createsMirror || (request.hasCreateTopic() && creation.getAssignmentsCount() == 0);
        return byDefault ? ClusterConfigs.defaultReplicationFactor(image, Integer.MAX_VALUE) : 0;
    }
}
