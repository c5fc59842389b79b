package io.lograft.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Peer;
import io.lograft.base.TopicId;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.BrokerCore;
import io.lograft.broker.BrokerExtensions;
import io.lograft.broker.ClusterAccess;
import io.lograft.broker.audit.ChangeLog;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.RequestChain;
import io.lograft.broker.request.Resource;
import io.lograft.kafka.metadata.MetadataRoutes;
import io.lograft.kafka.request.ClientConnection;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.Route;
import io.lograft.kafka.wire.KafkaApi;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.metadata.v1.MetadataRecord;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Kafka's Metadata request with a silent controller, for a caller that may not see everything. */
class KafkaMetadataTest {
    private final ServiceBench bench = new ServiceBench();
    private final TestImages images = new TestImages();
    private BrokerApi broker;
    private ClientConnection connection;

    @BeforeEach
    void start() {
        Authorizer authorizer = (caller, kind, resource) ->
                resource instanceof Resource.Topic topic && !topic.name().startsWith("secret");
        RequestChain chain = new RequestChain(
                authorizer,
                Quotas.UNLIMITED,
                new NodeMemory(1 << 20, 1 << 20, 1 << 20, 1 << 20),
                new ChangeLog(bench.view),
                bench);
        broker = new BrokerApi(
                BrokerCore.of(
                        chain,
                        bench.dataPlane,
                        new ClusterAccess(bench.view, bench.controller, null, null, List::of, List::of),
                        bench.intake,
                        bench.intake,
                        bench.intake),
                new BrokerExtensions());
        connection = new ClientConnection(broker, 1, bench.nodeLoop, () -> {}, Runnable::run);
        bench.intake.execute(() -> bench.view.publish(images.step(
                TestImages.topic(new TopicId(1, 1), "known"), TestImages.topic(new TopicId(2, 2), "secret"))));
        bench.settle();
    }

    @Test
    void routingNeedsNoControllerAndRefusesTopicsSeparately() {
        assertEquals(
                Map.of(
                        "known",
                        Errors.NONE,
                        "secret",
                        Errors.TOPIC_AUTHORIZATION_FAILED,
                        "secret-absent",
                        Errors.TOPIC_AUTHORIZATION_FAILED),
                ask(List.of("known", "secret", "secret-absent")));
        assertEquals(List.of(), bench.controller.asked);
    }

    @Test
    void listingsShareABarrierAndDoNotWaitLongForIt() {
        List<Map<String, Errors>> answers = List.of(ask(null), ask(null), ask(null));
        assertEquals(Collections.nCopies(3, Map.of()), answers);

        bench.scheduler.runFor(500);

        assertEquals(Collections.nCopies(3, Map.of("known", Errors.NONE)), answers);
        assertEquals(1, bench.controller.asked.size());
    }

    @Test
    void autoCreationIsRateLimitedAndTellsClientsToRetry() {
        List<String> names =
                IntStream.range(0, 600).mapToObj(index -> "new" + index).toList();
        Map<String, Errors> answer = ask(names);
        bench.scheduler.runFor(1_000);
        assertEquals(500, bench.controller.asked.size());
        assertEquals(Set.of(Errors.LEADER_NOT_AVAILABLE), Set.copyOf(answer.values()));

        ask(List.of("later"));
        assertEquals("later", bench.controller.last().request().getCreateTopic().getName());
    }

    @Test
    void aLeaderInDoubtOmitsItselfOnceUnlessItHasNewsOrIsAlone() {
        publish(TestImages.broker(1, "a"), TestImages.unfenced(1), TestImages.partitions(new TopicId(1, 1), 1, 1));
        connection.doubtLeadership();
        assertRouting(List.of(1), 1);

        connection.doubtLeadership();
        publish(TestImages.broker(2, "b"), TestImages.unfenced(2));
        assertRouting(List.of(1, 2), 1);

        connection.doubtLeadership();
        assertRouting(List.of(2), -1);
        assertRouting(List.of(1, 2), 1);
    }

    /** The leader may have lost the controller because broker 2 died, and the quorum may return with broker 3. */
    @Test
    void aLeaderThatOmitsItselfAlsoNamesFencedBrokers() {
        publish(TestImages.broker(1, "a"), TestImages.unfenced(1), TestImages.partitions(new TopicId(1, 1), 1, 1));
        publish(TestImages.broker(3, "c"));
        connection.doubtLeadership();
        assertRouting(List.of(1), 1);

        publish(TestImages.broker(2, "b"), TestImages.unfenced(2));
        connection.doubtLeadership();
        assertRouting(List.of(2, 3), -1);
        assertRouting(List.of(1, 2), 1);
    }

    private void publish(MetadataRecord... records) {
        bench.intake.execute(() -> bench.view.publish(images.step(records)));
        bench.settle();
    }

    private void assertRouting(List<Integer> brokers, int leader) {
        var response = (MetadataResponseData) handle(route(), List.of("known")).getNow(null);
        assertEquals(
                brokers,
                response.brokers().stream().map(listed -> listed.nodeId()).toList());
        assertEquals(leader, response.topics().find("known").partitions().get(0).leaderId());
    }

    private static Route<?> route() {
        return MetadataRoutes.all(List::of).stream()
                .filter(each -> each.api() == KafkaApi.METADATA)
                .findFirst()
                .orElseThrow();
    }

    /** The map is filled when the response arrives. Null asks for all topics. */
    private Map<String, Errors> ask(List<String> names) {
        Map<String, Errors> answer = new HashMap<>();

        bench.onNode(() -> {
            var unused = handle(route(), names)
                    .thenAccept(response -> ((MetadataResponseData) response)
                            .topics()
                            .forEach(topic -> answer.put(topic.name(), Errors.forCode(topic.errorCode()))));
        });
        return answer;
    }

    private <Q extends ApiMessage> CompletableFuture<? extends ApiMessage> handle(Route<Q> route, List<String> names) {
        Q message = route.newMessage().get();
        ((MetadataRequestData) message)
                .setTopics(
                        names == null
                                ? null
                                : names.stream()
                                        .map(name -> new MetadataRequestTopic().setName(name))
                                        .toList());
        return route.handler()
                .handle(
                        message,
                        new KafkaRequest(
                                connection, new Caller(new Peer("client", "alice"), Listener.DEFAULT, ""), (short) 13));
    }
}
