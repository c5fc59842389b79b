package io.lograft.kafka.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.kafka.request.KafkaRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Calls the broker's group API. Results complete on the connection's loop. */
final class CoordinatorCalls {

    private CoordinatorCalls() {}

    static <T> CompletableFuture<GroupAnswer<T>> serve(
            KafkaRequest request, RequestKind kind, MemberRequest<T> message) {
        return CoordinatorCalls.<MemberResult<T>, T>call(
                request,
                reply -> request.broker().groups().serve(request.caller(), request.loop(), kind, message, reply),
                GroupAnswer::of);
    }

    static CompletableFuture<GroupAnswer<List<GroupSummary>>> list(KafkaRequest request) {
        return query(request, reply -> request.broker().groups().list(request.caller(), request.loop(), reply));
    }

    static CompletableFuture<GroupAnswer<GroupDescription>> describe(KafkaRequest request, String group) {
        return query(
                request, reply -> request.broker().groups().describe(request.caller(), request.loop(), group, reply));
    }

    private static <T> CompletableFuture<GroupAnswer<T>> query(KafkaRequest request, Consumer<GroupReply<T>> start) {
        return call(request, start, value -> new GroupAnswer<>(Errors.NONE, null, value));
    }

    private static <R, T> CompletableFuture<GroupAnswer<T>> call(
            KafkaRequest request, Consumer<GroupReply<R>> start, Function<R, GroupAnswer<T>> translate) {
        CompletableFuture<GroupAnswer<T>> result = new CompletableFuture<>();
        GroupReply<R> call = new GroupReply<>() {
            @Override
            public void onReply(R answer) {
                request.loop().execute(() -> result.complete(translate.apply(answer)));
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                request.loop().execute(() -> result.complete(GroupAnswer.refused(error, message)));
            }
        };
        request.loop().execute(() -> start.accept(call));
        return result;
    }

    /** The client's IP address as Kafka shows it, without the port. */
    static String clientHost(KafkaRequest request) {
        String address = request.caller().peer().address();
        int colon = address.lastIndexOf(':');
        return colon < 0 ? address : address.substring(0, colon);
    }

    static MemberRequest.Identity identity(String memberId, @Nullable String instanceId) {
        return new MemberRequest.Identity(memberId, Objects.requireNonNullElse(instanceId, ""));
    }

    static @Nullable String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }

    /** Partition indexes by topic, in the order given. */
    static Map<TopicId, List<Integer>> byTopic(List<TopicIdPartition> partitions) {
        return partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicIdPartition::topicId,
                        LinkedHashMap::new,
                        Collectors.mapping(TopicIdPartition::partition, Collectors.toList())));
    }
}
