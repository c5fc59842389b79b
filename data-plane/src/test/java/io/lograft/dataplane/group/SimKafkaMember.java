package io.lograft.dataplane.group;

import com.google.protobuf.ByteString;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimLoop;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberRequest.Commit;
import io.lograft.dataplane.api.group.MemberRequest.FetchOffsets;
import io.lograft.dataplane.api.group.MemberRequest.Generation;
import io.lograft.dataplane.api.group.MemberRequest.Heartbeat;
import io.lograft.dataplane.api.group.MemberRequest.Identity;
import io.lograft.dataplane.api.group.MemberRequest.Leave;
import io.lograft.dataplane.api.group.MemberRequest.Reconciled;
import io.lograft.dataplane.api.group.MemberRequest.Sync;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.group.image.PartitionSet;
import io.lograft.dataplane.group.kafka.ConsumerProtocol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** One run of a Kafka consumer. It has one request in flight, and waits for ever for a response that the coordinator omits. */
final class SimKafkaMember {
    private static final String GROUP = GroupWorld.GROUP;

    enum Kind {
        EAGER,
        COOPERATIVE,
        CONSUMER
    }

    final Kind kind;
    boolean losesReplies = true;

    private final GroupWorld world;
    private final Map<TopicIdPartition, Long> acknowledged;
    private final SimLoop loop;
    private Identity who;
    private List<TopicIdPartition> owned = List.of();
    private int epoch;
    private boolean mustReport = true;

    SimKafkaMember(
            GroupWorld world, Kind kind, String name, String instance, Map<TopicIdPartition, Long> acknowledged) {
        this.world = world;
        this.kind = kind;
        this.acknowledged = acknowledged;
        loop = world.newClientLoop();
        who = new Identity(kind == Kind.CONSUMER ? name : "", instance);
        loop.execute(this::step);
    }

    String id() {
        return who.memberId();
    }

    List<TopicIdPartition> reading() {
        return owned;
    }

    void stop(boolean leave) {
        loop.close();
        if (leave) {
            MemberRequest<?> request = kind == Kind.CONSUMER
                    ? KafkaRequests.heartbeat(who, who.instanceId().isEmpty() ? -1 : -2, null)
                    : new Leave(GROUP, List.of(who));
            send(request, result -> {});
        }
    }

    private void step() {
        if (!owned.isEmpty() && world.rng.chance(300)) {
            commit();
        } else if (kind == Kind.CONSUMER) {
            send(KafkaRequests.heartbeat(who, epoch, mustReport ? owned : null), this::onReconciled);
        } else if (mustReport) {
            owned = kind == Kind.EAGER ? List.of() : owned;
            send(KafkaRequests.join(who, "consumer", owned), this::onJoined);
        } else {
            send(new Heartbeat(GROUP, who, epoch), result -> next(result.error()));
        }
    }

    /** Increments a committed offset, so that a second writer would show as a lost update. */
    private void commit() {
        TopicIdPartition id = owned.get(world.rng.nextInt(owned.size()));
        send(new FetchOffsets(GROUP, null, -1, List.of(id)), fetched -> {
            long offset = fetched.get().isEmpty() ? 1 : fetched.get().get(0).offset() + 1;
            send(new Commit(GROUP, who, epoch, true, List.of(new GroupOffset(id, offset, -1, "", 0))), result -> {
                if (!result.failed()) {
                    acknowledged.merge(id, offset, Math::max);
                }
                next(MemberError.NONE);
            });
        });
    }

    private void onReconciled(MemberResult<Reconciled> result) {
        if (!result.failed()) {
            epoch = result.get().epoch();
            List<TopicIdPartition> assigned =
                    Objects.requireNonNullElse(result.get().partitions(), owned);
            mustReport = !assigned.equals(owned);
            owned = assigned;
        }
        next(result.error());
    }

    private void onJoined(MemberResult<Generation> result) {
        if (!result.failed() || result.error() == MemberError.MEMBER_ID_REQUIRED) {
            who = new Identity(result.get().memberId(), who.instanceId());
        }
        if (result.failed()) {
            next(result.error());
            return;
        }
        epoch = result.get().generation();
        send(new Sync(GROUP, who, epoch, "consumer", "test", assign(result.get().members())), synced -> {
            if (!synced.failed()) {
                PartitionSet assigned = ConsumerProtocol.assignment(synced.get().assignment(), world.topics)
                        .partitions();
                mustReport = !assigned.containsAll(owned);
                owned = List.copyOf(assigned);
            }
            next(synced.error());
        });
    }

    /** Round-robin, withholding partitions that another member still owns. */
    private Map<String, ByteString> assign(Map<Identity, ByteString> members) {
        Map<TopicIdPartition, Identity> owners = new HashMap<>();
        members.forEach((member, metadata) ->
                ConsumerProtocol.subscription(metadata, world.topics).owned().forEach(id -> owners.put(id, member)));
        Map<String, ByteString> assignments = new HashMap<>();
        for (Identity member : members.keySet()) {
            int index = assignments.size();
            List<TopicIdPartition> share = PartitionSet.allOf(List.of(world.topics.topic(KafkaRequests.TOPIC))).stream()
                    .filter(id -> id.partition() % members.size() == index
                            && owners.getOrDefault(id, member).equals(member))
                    .toList();
            assignments.put(member.memberId(), ConsumerProtocol.write(1, PartitionSet.of(share), world.topics));
        }
        return assignments;
    }

    private void next(MemberError error) {
        switch (error) {
            case NONE -> {}
            case REBALANCE_IN_PROGRESS, MEMBER_ID_REQUIRED, UNRELEASED_INSTANCE_ID -> mustReport = true;
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION -> {
                mustReport = true;
                owned = List.of();
                epoch = 0;
                who = kind == Kind.CONSUMER || error == MemberError.ILLEGAL_GENERATION
                        ? who
                        : new Identity("", who.instanceId());
            }
            default -> throw new AssertionError(this + " got " + error);
        }
        loop.schedule(world.rng.between(1, 700), this::step);
    }

    private <T> void send(MemberRequest<T> request, Consumer<MemberResult<T>> then) {
        var unused = KafkaRequests.send(world, request)
                .whenComplete((result, refusal) -> loop.schedule(world.rng.between(0, 50), () -> {
                    if (refusal != null || (losesReplies && world.rng.chance(100))) {
                        mustReport |= kind == Kind.CONSUMER;
                        next(MemberError.NONE);
                    } else {
                        then.accept(result);
                    }
                }));
    }

    @Override
    public String toString() {
        return kind + " " + who + " in epoch " + epoch + " with "
                + owned.stream().map(TopicIdPartition::partition).toList();
    }
}
