package io.lograft.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.client.core.Failures;
import io.lograft.proto.v1.Error;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces the results that say {@code NOT_LEADER} with those of the leaders. The response's first field has a result for each
 * requested partition, in their order, with the fields {@code topic_id}, {@code partition} and {@code error}. Immutable.
 */
@NullMarked
record LeaderResults<Q extends Message, P extends Message>(
        CallType<Q, P> type, ToIntFunction<TopicIdPartition> leaders, Part<Q, P> part)
        implements Forwarding.Completion<Q, P> {

    /** Makes the request for some of the results. */
    interface Part<Q, P> {
        Q of(Q request, P local, List<Integer> indexes);
    }

    boolean isIncomplete(Q request, P local) {
        return results(local).stream().anyMatch(LeaderResults::isNotLeader);
    }

    @Override
    @SuppressWarnings("unchecked") // A message's builder builds its own type.
    public CompletableFuture<P> complete(LoopGateway here, Q request, P local, BooleanSupplier cancelled) {
        List<Message> results = new ArrayList<>(results(local));
        Map<Integer, List<Integer>> byLeader = IntStream.range(0, results.size())
                .filter(index -> isNotLeader(results.get(index)))
                .boxed()
                .collect(Collectors.groupingBy(
                        index -> leaders.applyAsInt(id(results.get(index))), TreeMap::new, Collectors.toList()));
        List<CompletableFuture<?>> calls = new ArrayList<>();
        byLeader.forEach((leader, indexes) ->
                calls.add(ask(here, leader, part.of(request, local, indexes)).handle((response, failed) -> {
                    Error failure = failed == null ? null : Errors.of(failed, here.loop());
                    for (int i = 0; i < indexes.size(); i++) {
                        Message.Builder result = failure == null
                                ? results(response).get(i).toBuilder()
                                : results.get(indexes.get(i)).toBuilder()
                                        .setField(field(results.get(0), "error"), failure);
                        results.set(indexes.get(i), withoutHint(result));
                    }
                    return indexes;
                })));
        return LoopFutures.allDone(calls).thenApply(done ->
                (P) local.toBuilder().setField(resultsField(local), results).build());
    }

    private CompletableFuture<P> ask(LoopGateway here, int leader, Q request) {
        return leader < 0
                ? CompletableFuture.failedFuture(new LograftException(ErrorCode.NO_LEADER, ErrorCode.NO_LEADER.text()))
                : here.callBroker(leader, type, request, Forwarding.TIMEOUT_MS);
    }

    /** Another node's hint names a node port. */
    private static Message withoutHint(Message.Builder result) {
        FieldDescriptor hint = result.getDescriptorForType().findFieldByName("leader");
        return (hint == null ? result : result.clearField(hint)).build();
    }

    private static boolean isNotLeader(Message result) {
        return Failures.code((Error) result.getField(field(result, "error"))) == ErrorCode.NOT_LEADER;
    }

    private static TopicIdPartition id(Message result) {
        ByteString topic = (ByteString) result.getField(field(result, "topic_id"));
        return new TopicIdPartition(
                TopicId.fromBytes(topic.toByteArray()), (Integer) result.getField(field(result, "partition")));
    }

    @SuppressWarnings("unchecked") // The field is a repeated message.
    private static List<Message> results(Message response) {
        return (List<Message>) response.getField(resultsField(response));
    }

    private static FieldDescriptor resultsField(Message response) {
        return response.getDescriptorForType().findFieldByNumber(1);
    }

    private static FieldDescriptor field(Message result, String name) {
        return result.getDescriptorForType().findFieldByName(name);
    }
}
