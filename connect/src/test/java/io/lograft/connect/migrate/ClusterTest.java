package io.lograft.connect.migrate;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.connect.log.LogReader;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsResult;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

class ClusterTest {
    @Test
    void aGroupThatIsListedWithoutItsStateIsActiveIfItHasAMember() throws Exception {
        MemberDescription member = new MemberDescription(
                "m",
                Optional.empty(),
                Optional.empty(),
                "c",
                "h",
                new MemberAssignment(Set.of()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        ConsumerGroupDescription group = new ConsumerGroupDescription(
                "g",
                false,
                List.of(member),
                "range",
                GroupType.CLASSIC,
                GroupState.STABLE,
                Node.noNode(),
                Set.of(),
                Optional.empty(),
                Optional.empty());
        Admin oldKafka = (Admin) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) -> method.getName().equals("close")
                        ? null
                        : new DescribeConsumerGroupsResult(Map.of("g", KafkaFuture.completedFuture(group))));

        // The reader connects only when it is used.
        try (Cluster cluster =
                new Cluster("Kafka", oldKafka, new LogReader(Map.of("bootstrap.servers", "127.0.0.1:1")))) {
            assertTrue(cluster.isActive(new GroupListing("g", Optional.empty(), "consumer", Optional.empty())));
        }
    }
}
