package io.lograft.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AcknowledgeRequest;
import io.lograft.proto.v1.AcknowledgeResponse;
import io.lograft.proto.v1.AdminServiceGrpc;
import io.lograft.proto.v1.BatchLogServiceGrpc;
import io.lograft.proto.v1.ClusterServiceGrpc;
import io.lograft.proto.v1.DeleteRecordsPartition;
import io.lograft.proto.v1.DeleteRecordsRequest;
import io.lograft.proto.v1.DeleteTopicRequest;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.GroupServiceGrpc;
import io.lograft.proto.v1.JoinRequest;
import io.lograft.proto.v1.LinkServiceGrpc;
import io.lograft.proto.v1.ListOffsetsPartition;
import io.lograft.proto.v1.ListOffsetsRequest;
import io.lograft.proto.v1.MemberStart;
import io.lograft.proto.v1.PartitionBatch;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.PullRequest;
import io.lograft.proto.v1.PullResponse;
import io.lograft.proto.v1.SchemaServiceGrpc;
import io.lograft.proto.v1.Subscribe;
import io.lograft.proto.v1.TransactionServiceGrpc;
import io.lograft.proto.v1.WatchMetadataRequest;
import io.lograft.server.assembly.TestFeatures;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestChainTest {
    private static final ByteString TOPIC = Messages.bytes(ServiceBench.TOPIC);

    private final ServiceBench bench = new ServiceBench();

    @Test
    void everyCallOfThePublicApiPassesTheChain() {
        bench.quotas = (caller, kind, bytes) -> false;
        bench.api = TestFeatures::install;
        bench.serve();
        List<MethodDescriptor<?, ?>> calls = Stream.of(
                        AdminServiceGrpc.getServiceDescriptor(),
                        ClusterServiceGrpc.getServiceDescriptor(),
                        GroupServiceGrpc.getServiceDescriptor(),
                        TransactionServiceGrpc.getServiceDescriptor(),
                        SchemaServiceGrpc.getServiceDescriptor(),
                        LinkServiceGrpc.getServiceDescriptor(),
                        BatchLogServiceGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getType() == MethodDescriptor.MethodType.UNARY)
                .toList();
        for (MethodDescriptor<?, ?> call : calls) {
            Object empty = call.parseRequest(InputStream.nullInputStream());
            assertEquals(
                    ErrorCode.THROTTLED,
                    bench.status(new CallType<>(call.getFullMethodName()), empty),
                    call.getFullMethodName());
        }
        assertEquals(calls.size(), bench.answered.size());
        assertEquals(List.of(), bench.controller.asked);
    }

    @Test
    void theUnaryCallsOfAQueueReachTheGatewayOnlyWithBothRights() {
        bench.authorizer = (caller, kind, resource) ->
                resource.equals(new Resource.Group("mine")) || resource.equals(new Resource.Topic("mine"));
        bench.gateway = port -> {
            port.serve(Rpc.PULL, (request, peer, loop, reply) -> reply.reply(PullResponse.getDefaultInstance()));
            port.serve(
                    Rpc.ACKNOWLEDGE,
                    (request, peer, loop, reply) -> reply.reply(AcknowledgeResponse.getDefaultInstance()));
        };
        bench.serve();
        for (String queue : List.of("mine", "theirs")) {
            for (String topic : List.of("mine", "theirs")) {
                ErrorCode expected =
                        queue.equals("mine") && topic.equals("mine") ? ErrorCode.NONE : ErrorCode.NOT_ALLOWED;
                assertEquals(
                        expected,
                        bench.status(
                                Rpc.PULL,
                                PullRequest.newBuilder()
                                        .setQueue(queue)
                                        .setTopic(topic)
                                        .build()));
                assertEquals(
                        expected,
                        bench.status(
                                Rpc.ACKNOWLEDGE,
                                AcknowledgeRequest.newBuilder()
                                        .setQueue(queue)
                                        .setTopic(topic)
                                        .build()));
            }
        }
    }

    @Test
    void aDeniedCallUsesNoQuotaAndDoesNotExecute() {
        List<Object> seen = new ArrayList<>();
        bench.authorizer = (caller, kind, resource) -> {
            seen.addAll(List.of(caller.listener(), kind, resource));
            return false;
        };
        bench.quotas = (caller, kind, bytes) -> seen.add("quota");
        bench.serve();
        assertEquals(
                ErrorCode.NOT_ALLOWED,
                bench.status(
                        Rpc.DELETE_TOPIC,
                        DeleteTopicRequest.newBuilder().setName("orders").build()));
        assertEquals(List.of(Listener.DEFAULT, RequestKind.DELETE_TOPIC, new Resource.Topic("orders")), seen);
        assertEquals(List.of(), bench.controller.asked);
    }

    @Test
    void aPausedProducerIsReadAgainWhenItsPauseIsOver() {
        bench.quotas = (caller, kind, bytes) -> {
            caller.throttler().pause(1_000);
            return true;
        };
        bench.serve();
        var client = bench.open(Rpc.PRODUCE);
        ProduceRequest request = ProduceRequest.newBuilder()
                .setTimeoutMs(1_000)
                .addBatches(PartitionBatch.newBuilder().setTopicId(TOPIC).setBatch(ByteString.copyFrom(new byte[100])))
                .build();
        client.say(request);
        client.say(request);
        bench.scheduler.runFor(800);
        assertEquals(1, bench.dataPlane.produced.size());

        bench.scheduler.runFor(200);

        assertEquals(2, bench.dataPlane.produced.size());
    }

    @Test
    void aDeniedTopicFailsOnlyItsOwnBatch() {
        TopicId other = new TopicId(1, 2);
        bench.authorizer = (caller, kind, resource) -> resource.equals(new Resource.TopicById(other));
        bench.serve();
        var client = bench.open(Rpc.PRODUCE);
        PartitionBatch.Builder batch = PartitionBatch.newBuilder().setBatch(ByteString.copyFrom(new byte[100]));
        client.say(ProduceRequest.newBuilder()
                .setTimeoutMs(1_000)
                .addBatches(batch.setTopicId(TOPIC))
                .addBatches(batch.setTopicId(Messages.bytes(other)))
                .build());
        assertEquals(
                ErrorCode.NOT_ALLOWED,
                Messages.code(client.heard.get(0).getResults(0).getError()));
        assertEquals(
                List.of(other),
                bench.dataPlane.produced.stream().map(one -> one.id().topicId()).toList());
    }

    @Test
    void streamsAndPartitionCallsAreAuthorized() {
        bench.authorizer = (caller, kind, resource) -> false;
        bench.serve();
        var fetch = bench.open(Rpc.FETCH);
        fetch.say(FetchRequest.newBuilder()
                .setCreditBytes(1_000)
                .addSubscribe(Subscribe.newBuilder().setTopicId(TOPIC))
                .build());
        var join = bench.open(Rpc.JOIN_GROUP);
        join.say(JoinRequest.newBuilder()
                .setStart(MemberStart.newBuilder().setGroup("g"))
                .build());
        var watch = bench.open(Rpc.WATCH_METADATA);
        watch.say(WatchMetadataRequest.newBuilder().setAllTopics(true).build());
        var listed = bench.call(
                Rpc.LIST_OFFSETS,
                ListOffsetsRequest.newBuilder()
                        .addPartitions(ListOffsetsPartition.newBuilder()
                                .setTopicId(TOPIC)
                                .setLatest(true))
                        .build());
        var deleted = bench.call(
                Rpc.DELETE_RECORDS,
                DeleteRecordsRequest.newBuilder()
                        .addPartitions(DeleteRecordsPartition.newBuilder().setTopicId(TOPIC))
                        .build());
        Stream.of(
                        fetch.heard.get(0).getData(0).getError(),
                        join.heard.get(0).getEnded().getError(),
                        listed.getResults(0).getError(),
                        deleted.getResults(0).getError())
                .forEach(error -> assertEquals(ErrorCode.NOT_ALLOWED, Messages.code(error)));
        assertNull(watch.closed, "a watch is filtered, not refused");
        assertEquals(List.of(), bench.dataPlane.opened);
    }
}
