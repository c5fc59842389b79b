package io.lograft.broker;

import io.lograft.base.Net;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.api.transaction.TransactionLimits;
import io.lograft.metadata.balance.DiskSurvey;
import io.lograft.metadata.op.TopicDefaults;
import java.util.List;
import java.util.function.Supplier;

/**
 * How a broker reaches the rest of the cluster.
 *
 * @param net dials other brokers' node ports
 * @param asNode as {@code net}, for the calls of the public API that a node makes for itself
 * @param disks asks brokers for their disk use
 * @param voters the node IDs of the quorum's voters
 * @param expectedBrokers the IDs of brokers that belong to the cluster, even if they have never registered
 * @param topicDefaults the node's options for topics that Kafka clients create
 */
public record ClusterAccess(
        MetadataView view,
        ControllerAccess controller,
        Net net,
        DiskSurvey disks,
        Supplier<List<Integer>> voters,
        Supplier<List<Integer>> expectedBrokers,
        TopicDefaults topicDefaults,
        TransactionLimits transactionLimits,
        Net asNode) {
    /** With the default options. */
    public ClusterAccess(
            MetadataView view,
            ControllerAccess controller,
            Net net,
            DiskSurvey disks,
            Supplier<List<Integer>> voters,
            Supplier<List<Integer>> expectedBrokers) {
        this(
                view,
                controller,
                net,
                disks,
                voters,
                expectedBrokers,
                TopicDefaults.STANDARD,
                TransactionLimits.DEFAULTS,
                net);
    }
}
