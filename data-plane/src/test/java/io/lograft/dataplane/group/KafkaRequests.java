package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberRequest.ConsumerHeartbeat;
import io.lograft.dataplane.api.group.MemberRequest.GroupConfig;
import io.lograft.dataplane.api.group.MemberRequest.Identity;
import io.lograft.dataplane.api.group.MemberRequest.Join;
import io.lograft.dataplane.api.group.MemberRequest.Protocol;
import io.lograft.dataplane.api.group.MemberRequest.Settings;
import io.lograft.dataplane.api.group.MemberResult;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** Requests of Kafka consumers of one topic, in {@link GroupWorld#GROUP}. */
final class KafkaRequests {
    static final String TOPIC = "orders";

    private KafkaRequests() {}

    static Join join(Identity who, String protocolType, Collection<TopicIdPartition> owned) {
        byte[] topic = TOPIC.getBytes(StandardCharsets.UTF_8);
        ByteBuffer subscription = ByteBuffer.allocate(1_024).putShort((short) 1);
        subscription.putInt(1).putShort((short) topic.length).put(topic).putInt(-1);
        subscription.putInt(1).putShort((short) topic.length).put(topic).putInt(owned.size());
        owned.forEach(id -> subscription.putInt(id.partition()));
        return new Join(
                GroupWorld.start(who.memberId(), who.instanceId()),
                protocolType,
                List.of(new Protocol("test", ByteString.copyFrom(subscription.flip()))),
                true,
                true);
    }

    /** With all fields unless {@code owned} is null. */
    static ConsumerHeartbeat heartbeat(Identity who, int epoch, List<TopicIdPartition> owned) {
        Settings settings = owned == null
                ? new Settings(null, -1, null, null, null)
                : new Settings(null, 60_000, List.of(TOPIC), null, null);
        return new ConsumerHeartbeat(
                GroupWorld.GROUP,
                who,
                epoch,
                "test",
                "localhost",
                settings,
                new GroupConfig(OptionalInt.of(10_000), OptionalInt.empty()),
                owned);
    }

    /** Completes exceptionally if the coordinator refuses. */
    static <T> CompletableFuture<MemberResult<T>> send(GroupWorld world, MemberRequest<T> request) {
        CompletableFuture<MemberResult<T>> result = new CompletableFuture<>();
        world.groups.serve(request, new GroupReply<>() {
            @Override
            public void onReply(MemberResult<T> answer) {
                assertTrue(result.complete(answer), "answered twice");
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                assertTrue(error.retriable(), message);
                assertTrue(result.completeExceptionally(new LograftException(error, message)), "answered twice");
            }
        });
        return result;
    }
}
