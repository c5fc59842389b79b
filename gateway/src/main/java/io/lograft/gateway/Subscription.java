package io.lograft.gateway;

import com.google.protobuf.ByteString;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.broker.request.RequestKind;
import io.lograft.client.core.TopicView;
import io.lograft.proto.v1.PartitionEnded;
import io.lograft.proto.v1.PartitionStarted;
import io.lograft.proto.v1.PartitionWaiting;
import io.lograft.proto.v1.PartitionsGiven;
import io.lograft.proto.v1.PartitionsTaken;
import io.lograft.proto.v1.RecordsGone;
import io.lograft.proto.v1.SubscribeCredit;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeResponse;
import io.lograft.proto.v1.SubscribeStart;
import io.lograft.proto.v1.SubscribeStarted;
import java.util.Collection;
import java.util.List;

/**
 * One subscriber's conversation. {@code NEW → STARTING} by its first message, {@code STARTING → OPEN} when all positions
 * are found, any {@code → ENDED} when all partitions have ended, by an error, or by the caller. A member of a group is
 * {@code OPEN} at once, and its partitions come and go. Owned by its connection's loop.
 */
final class Subscription implements LinkHandler<SubscribeRequest>, GatewayStream, Delivery.Owner, GroupPlace.Owner {
    private enum State {
        NEW,
        STARTING,
        OPEN,
        ENDED
    }

    private final Gateway gateway;
    private final LoopGateway here;
    private final Link<SubscribeResponse> link;
    private final String host;
    private final long openedNs;
    private State state = State.NEW;
    private String topic = "";
    private Credit credit;
    private Delivery delivery;
    private GroupPlace group;
    private boolean halfClosed;
    private boolean readCommitted;
    private String rack = "";

    Subscription(Gateway gateway, LoopGateway here, Link<SubscribeResponse> link, String host) {
        this.host = host;
        this.gateway = gateway;
        this.here = here;
        this.link = link;
        this.openedNs = here.loop().clock().monotonicNs();
        gateway.work().begin();
        here.opened(this);
        if (gateway.work().isStopping()) {
            here.loop().execute(this::drain);
        }
    }

    @Override
    public void onMessage(SubscribeRequest request) {
        switch (state) {
            case NEW -> start(request);
            case STARTING, OPEN -> goOn(request);
            case ENDED -> {
                return;
            }
        }
    }

    private void start(SubscribeRequest request) {
        if (!request.hasStart()) {
            end(ErrorCode.INVALID_REQUEST, "the first request is not a start request; send one first");
            return;
        }
        SubscribeStart start = request.getStart();
        credit = new Credit(start.getCredit());
        String malformed = SubscriptionPlan.malformed(start);
        if (malformed == null && start.hasGroup()) {
            malformed = SubscriptionPlan.malformedInGroup(start);
        }
        if (malformed == null) {
            malformed = credit.grant(start.getCredit());
        }
        if (malformed != null) {
            end(ErrorCode.INVALID_REQUEST, malformed);
            return;
        }
        topic = start.getTopic();
        rack = start.getClientRack();
        readCommitted = SubscriptionPlan.isReadCommitted(start);
        state = State.STARTING;
        here.topics().find(topic, new TopicDirectory.Found() {
            @Override
            public void onTopic(TopicView found) {
                if (state == State.STARTING && start.hasGroup()) {
                    join(start, found);
                } else if (state == State.STARTING) {
                    resolve(new SubscriptionPlan(start, found));
                }
            }

            @Override
            public void onFailed(LograftException why) {
                end(why.code(), why.getMessage());
            }
        });
    }

    private void join(SubscribeStart start, TopicView found) {
        state = State.OPEN;
        link.send(SubscribeResponse.newBuilder()
                .setStarted(SubscribeStarted.newBuilder()
                        .setReadCommitted(readCommitted)
                        .setTopicId(ByteString.copyFrom(found.id().toBytes())))
                .build());
        delivery = new Delivery(gateway, here, credit, List.of(), this);
        group = new GroupPlace(here, start, delivery, this);
        group.join();
    }

    private void resolve(SubscriptionPlan plan) {
        plan.resolve(here.offsets())
                .whenComplete((readings, failed) -> here.loop().run(() -> {
                    if (state == State.STARTING && failed == null) {
                        open(plan, readings);
                    } else if (state == State.STARTING) {
                        end(ErrorCode.UNKNOWN, "the positions were not found: " + failed);
                    }
                }));
    }

    private void open(SubscriptionPlan plan, List<PartitionReading> readings) {
        state = State.OPEN;
        SubscribeStarted.Builder started = SubscribeStarted.newBuilder()
                .setReadCommitted(readCommitted)
                .setTopicId(ByteString.copyFrom(plan.topic().id().toBytes()));
        readings.forEach(reading -> started.addPartitions(started(reading)));
        link.send(SubscribeResponse.newBuilder().setStarted(started).build());
        plan.problems().forEach((partition, why) -> onEnded(new TopicPartition(topic, partition), -1, why));
        delivery = new Delivery(gateway, here, credit, readings, this);
        delivery.pump();
    }

    private static PartitionStarted started(PartitionReading reading) {
        return PartitionStarted.newBuilder()
                .setPartition(reading.partition().partition())
                .setOffset(reading.next())
                .setStopOffset(reading.stopOffset() == PartitionReading.NEVER ? -1 : reading.stopOffset())
                .build();
    }

    private void goOn(SubscribeRequest request) {
        if (group != null) {
            group.heard();
        }
        if (request.hasAcknowledge() && group != null) {
            group.acknowledge(request.getAcknowledge());
        } else if (request.hasCredit()) {
            grant(request.getCredit());
        } else {
            end(
                    ErrorCode.INVALID_REQUEST,
                    "the request is not a credit request; after the start, send only credit or a group"
                            + " member's acknowledgements");
        }
    }

    private void grant(SubscribeCredit more) {
        String malformed = credit.grant(more);
        if (malformed != null) {
            end(ErrorCode.INVALID_REQUEST, malformed);
        } else if (state == State.OPEN) {
            delivery.pump();
        }
    }

    @Override
    public void onReady() {
        if (state == State.OPEN) {
            delivery.pump();
        }
    }

    @Override
    public boolean onHalfClosed() {
        halfClosed = true;
        if (state == State.NEW) {
            end(ErrorCode.INVALID_REQUEST, "the stream ended before its start; send one");
        } else if (group != null) {
            leave();
        } else if (state == State.OPEN) {
            onPumped();
        }
        return true;
    }

    /** No acknowledgement can come any more, so nothing more is delivered. */
    private void leave() {
        GroupPlace place = group;
        group = null;
        cleanUp(ErrorCode.NONE);
        place.leave(link::close);
    }

    @Override
    public void onClosed(Closed cause) {
        cleanUp(ErrorCode.NONE);
    }

    @Override
    public void drain() {
        end(ErrorCode.SHUTTING_DOWN, "the node is stopping; subscribe at another node");
    }

    // What the delivery tells.

    @Override
    public boolean canSend() {
        return state == State.OPEN && link.isReady() && (group == null || group.mayRead());
    }

    @Override
    public boolean isReadCommitted() {
        return readCommitted;
    }

    @Override
    public String rack() {
        return rack;
    }

    @Override
    public void onRecords(RecordsMessage records) {
        link.send(group == null ? records.response() : records.with(group.ownerFields(records.partition())));
        if (group != null) {
            group.delivered(records.partition(), records.lastOffset());
        }
    }

    /** A subscriber that does not read its stream gets no notice, so that notices cannot pile up. */
    @Override
    public void onWaiting(TopicPartition partition, long waitedMs, String why) {
        if (state == State.OPEN && link.isReady()) {
            link.send(SubscribeResponse.newBuilder()
                    .setWaiting(PartitionWaiting.newBuilder()
                            .setTopic(partition.topic())
                            .setPartition(partition.partition())
                            .setReason(why))
                    .build());
        }
    }

    @Override
    public void onEnded(TopicPartition partition, long nextOffset, LograftException why) {
        if (group != null) {
            group.onStopped(partition, why);
            return;
        }
        PartitionEnded.Builder ended = PartitionEnded.newBuilder()
                .setTopic(partition.topic())
                .setPartition(partition.partition())
                .setNextOffset(nextOffset);
        if (why != null) {
            ended.setError(Errors.of(why.code(), why.getMessage()));
        }
        link.send(SubscribeResponse.newBuilder().setEnded(ended).build());
    }

    @Override
    public void onPumped() {
        if (state == State.OPEN && group == null && (delivery.isOver() || (halfClosed && !credit.any()))) {
            cleanUp(ErrorCode.NONE);
            link.close();
        }
    }

    // What the group tells.

    @Override
    public String host() {
        return host;
    }

    @Override
    public void onGiven(List<PartitionReading> readings) {
        PartitionsGiven.Builder given = PartitionsGiven.newBuilder();
        readings.forEach(reading -> given.addPartitions(started(reading)));
        link.send(SubscribeResponse.newBuilder().setGiven(given).build());
    }

    @Override
    public void onTaken(Collection<Integer> partitions) {
        link.send(SubscribeResponse.newBuilder()
                .setTaken(PartitionsTaken.newBuilder().addAllPartitions(partitions))
                .build());
    }

    @Override
    public void onGone(TopicPartition partition, long position, long logStart) {
        link.send(SubscribeResponse.newBuilder()
                .setGone(RecordsGone.newBuilder()
                        .setTopic(partition.topic())
                        .setPartition(partition.partition())
                        .setCount(logStart - position)
                        .setNextOffset(logStart))
                .build());
    }

    @Override
    public void onFailed(ErrorCode code, String message) {
        end(code, message);
    }

    private void end(ErrorCode code, String message) {
        if (state != State.ENDED) {
            cleanUp(code);
            link.closeWithError(code, message);
        }
    }

    private void cleanUp(ErrorCode code) {
        if (state == State.ENDED) {
            return;
        }
        state = State.ENDED;
        here.ended(this);
        if (delivery != null) {
            delivery.close();
        }
        if (group != null) {
            group.leave(() -> {});
        }
        gateway.work().end();
        gateway.listener().onAnswered(RequestKind.SUBSCRIBE, here.loop().clock().monotonicNs() - openedNs, code);
    }
}
