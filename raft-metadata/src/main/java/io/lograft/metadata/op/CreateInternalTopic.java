package io.lograft.metadata.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.v1.CreateTopicRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * Creates an internal topic when it is first needed; does nothing if it exists. It will never be created again, so its
 * copies do not depend on who is in service at that moment: a broker that is known and out of service gets its share, and
 * takes part once it is back. So does a cordoned broker if there are too few others, because no group could work without the
 * topic. Only for brokers that nobody has ever seen does the topic wait.
 */
public final class CreateInternalTopic {

    private CreateInternalTopic() {}

    /**
     * @param name one of {@link InternalTopics}
     * @param expectedBrokers ids of brokers that belong to the cluster, also if they have not registered yet
     * @param newId 128 fresh random bits
     */
    public record Request(String name, Collection<Integer> expectedBrokers, TopicId newId) {}

    /** INVALID_TOPIC, INVALID_PARTITIONS, NOT_READY: too few brokers are known, or none is in service. */
    public static Decision<MetadataRecord, Outcome> decide(ClusterImage image, Request request, long nowMs) {
        CreateTopicRequest definition = InternalTopics.definition(request.name());
        if (definition == null
                || (request.name().equals(InternalTopics.TRANSACTION_STATE)
                        && image.level().number() < FeatureLevel.TRANSACTIONS)) {
            return Decision.noChange(Outcome.of(
                    ErrorCode.INVALID_TOPIC,
                    "this version has no internal topic '" + request.name() + "'; upgrade the controllers first"));
        }
        if (image.topic(request.name()) != null) {
            return Decision.noChange(Outcome.DONE);
        }
        List<BrokerImage> known = NewReplicas.members(image);
        int factor = factor(image, known, request.expectedBrokers());
        Outcome refused = check(image, definition, known, factor, request.expectedBrokers());
        if (!refused.done()) {
            return Decision.noChange(refused);
        }
        List<MetadataRecord> records = new ArrayList<>(CreateTopic.begin(request.newId(), definition));
        records.add(NewPartitions.place(
                image,
                NewReplicas.brokers(image, factor),
                request.newId(),
                0,
                ClusterConfigs.offsetsPartitions(image),
                factor));
        return new Decision<>(records, Outcome.DONE);
    }

    private static int factor(ClusterImage image, List<BrokerImage> known, Collection<Integer> expected) {
        int set = ClusterConfigs.offsetsReplicationFactor(image);
        if (set != -1) {
            return set;
        }
        TreeSet<Integer> brokers = new TreeSet<>(expected);
        brokers.removeIf(id -> Maintenance.of(image, id) == Maintenance.DECOMMISSIONED);
        known.forEach(broker -> brokers.add(broker.id()));
        return Math.min(Limits.AUTOMATIC_FACTOR_MAX, brokers.size());
    }

    private static Outcome check(
            ClusterImage image,
            CreateTopicRequest definition,
            List<BrokerImage> known,
            int factor,
            Collection<Integer> expected) {
        if (NewReplicas.brokers(image, factor).stream().noneMatch(BrokerImage::active)) {
            return waiting(definition, "no broker is in service; start one");
        }
        if (known.size() < factor) {
            TreeSet<Integer> missing = new TreeSet<>(expected);
            image.brokers().forEach(broker -> missing.remove(broker.id()));
            return waiting(
                    definition,
                    "it needs " + factor + " replicas, and " + known.size()
                            + (known.size() == 1 ? " broker has" : " brokers have")
                            + " ever been in the cluster; start "
                            + (missing.isEmpty() ? "more brokers" : "broker " + missing.first())
                            + ", or set " + ClusterConfigs.OFFSETS_REPLICATION_FACTOR + " of the cluster to "
                            + known.size());
        }
        int partitions = ClusterConfigs.offsetsPartitions(image);
        Outcome count = NewPartitions.checkCount(image, definition.getName(), partitions, 0);
        return count.done() ? NewPartitions.checkBrokers(image, definition.getName(), partitions, 1) : count;
    }

    private static Outcome waiting(CreateTopicRequest definition, String why) {
        return Outcome.of(
                ErrorCode.NOT_READY, "the internal topic " + definition.getName() + " cannot be created yet: " + why);
    }
}
