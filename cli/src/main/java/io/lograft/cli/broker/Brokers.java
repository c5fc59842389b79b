package io.lograft.cli.broker;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.cli.reassign.ReassignmentReport;
import io.lograft.client.Admin;
import io.lograft.client.ClusterDescription;
import io.lograft.client.TopicDescription;
import java.util.List;

/** Asks the cluster what its brokers have. */
final class Brokers {
    private final Admin admin;

    Brokers(Admin admin) {
        this.admin = admin;
    }

    /** By id. */
    List<BrokerHoldings> all() {
        ClusterDescription cluster = admin.describeCluster().join();
        List<TopicDescription> topics = admin.describeTopics().join();
        return cluster.brokers().stream()
                .map(broker -> BrokerHoldings.of(cluster, topics, broker))
                .toList();
    }

    /** @throws LograftException UNKNOWN_BROKER */
    BrokerHoldings one(int id) {
        List<BrokerHoldings> all = all();
        return all.stream()
                .filter(each -> each.broker().id() == id)
                .findFirst()
                .orElseThrow(() -> new LograftException(
                        ErrorCode.UNKNOWN_BROKER,
                        "no broker " + id + " is registered, there are "
                                + ReassignmentReport.list(all.stream()
                                        .map(each -> each.broker().id())
                                        .toList())));
    }
}
