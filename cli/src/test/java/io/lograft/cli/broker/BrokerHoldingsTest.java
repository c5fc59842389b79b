package io.lograft.cli.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Address;
import io.lograft.base.TopicId;
import io.lograft.client.BrokerDescription;
import io.lograft.client.ClusterDescription;
import io.lograft.client.Maintenance;
import io.lograft.client.PartitionDescription;
import io.lograft.client.TopicDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Why a broker that shall have nothing has something. */
final class BrokerHoldingsTest {
    private static final BrokerDescription LEAVING = broker(1, false, Maintenance.DRAINED);

    private static BrokerDescription broker(int id, boolean fenced, Maintenance maintenance) {
        return new BrokerDescription(id, new Address("host", 9092), "", id, fenced, false, 0, maintenance);
    }

    private static PartitionDescription partition(int index, int leader, List<Integer> replicas, List<Integer> isr) {
        return new PartitionDescription(index, leader, 1, 1, replicas, isr, List.of(), List.of(), List.of());
    }

    private static BrokerHoldings of(PartitionDescription... partitions) {
        List<BrokerDescription> brokers =
                List.of(LEAVING, broker(2, false, Maintenance.NONE), broker(3, true, Maintenance.NONE));
        ClusterDescription cluster =
                new ClusterDescription("c", 1, 1, brokers, 9, List.of(1, 2, 3), Optional.empty(), Map.of(), 0);
        return BrokerHoldings.of(
                cluster, List.of(new TopicDescription("t", new TopicId(1, 1), List.of(partitions), Map.of())), LEAVING);
    }

    @Test
    void eachLeadershipThatStaysHasItsReason() {
        BrokerHoldings holdings = of(
                partition(0, 1, List.of(1), List.of(1)),
                partition(1, 1, List.of(1, 2), List.of(1)),
                partition(2, 1, List.of(1, 3), List.of(1)),
                partition(3, 1, List.of(1, 2), List.of(1, 2)),
                partition(4, 2, List.of(1, 2), List.of(1, 2)),
                partition(5, 2, List.of(2, 3), List.of(2)));
        assertEquals(5, holdings.replicas());
        assertEquals(4, holdings.leaders());
        assertEquals(1, holdings.alone());
        assertEquals(
                List.of(
                        "t:0 has no other replica",
                        "t:1 waits for replicas that are not in sync yet: 2",
                        "t:2 has its other replicas on brokers that are out of service or drained: 3",
                        "t:3 is about to get another leader"),
                holdings.unrelieved());
    }

    @Test
    void whatIsOnItsWayIsToldFromWhatWaits() {
        BrokerHoldings holdings = of(
                new PartitionDescription(
                        0, 2, 1, 1, List.of(2, 3, 1), List.of(1, 2), List.of(), List.of(3), List.of(1)),
                partition(1, 2, List.of(2, 1), List.of(1, 2)));
        assertEquals(
                List.of("t:0 waits for its replicas on 3", "waiting for their turn: 1 partition"), holdings.lacking());
        assertEquals("drained", holdings.state());
    }
}
