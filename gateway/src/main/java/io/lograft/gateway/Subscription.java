package io.lograft.gateway;

import com.google.protobuf.ByteString;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicPartition;
import io.lograft.broker.request.RequestKind;
import io.lograft.client.core.RecordMatcher;
import io.lograft.client.core.TopicView;
import io.lograft.proto.v1.PartitionEnded;
import io.lograft.proto.v1.PartitionStarted;
import io.lograft.proto.v1.PartitionWaiting;
import io.lograft.proto.v1.PartitionsGiven;
import io.lograft.proto.v1.PartitionsTaken;
import io.lograft.proto.v1.RecordsGone;
import io.lograft.proto.v1.RecordsSkipped;
import io.lograft.proto.v1.SubscribeCredit;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeResponse;
import io.lograft.proto.v1.SubscribeStart;
import io.lograft.proto.v1.SubscribeStarted;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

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
    private SubscribedTopics topics;
    private RecordMatcher filter;
    private Credit credit;
    private Delivery delivery;
    private GroupPlace group;
    private boolean halfClosed;
    private boolean readCommitted;
    private String rack = "";
    private long messageBytesMax;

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
        try {
            accept(start);
        } catch (LograftException malformed) {
            end(malformed.code(), malformed.getMessage());
            return;
        }
        state = State.STARTING;
        whenFound(here.topics().findAll(topics.names()), found -> {
            if (start.hasGroup()) {
                join(start, found.values());
            } else {
                resolve(start, found);
            }
        });
    }

    private void accept(SubscribeStart start) {
        credit = new Credit(start.getCredit());
        topics = SubscribedTopics.of(start);
        filter = new RecordMatcher(start.getFilter());
        rack = start.getClientRack();
        messageBytesMax = SubscriptionPlan.messageBytesMax(start);
        readCommitted = SubscriptionPlan.isReadCommitted(start);
        String malformed = SubscriptionPlan.malformed(start, topics);
        if (malformed == null && start.hasGroup()) {
            malformed = SubscriptionPlan.malformedInGroup(start);
        }
        if (malformed == null) {
            malformed = credit.grant(start.getCredit());
        }
        if (malformed != null) {
            throw new LograftException(ErrorCode.INVALID_REQUEST, malformed);
        }
    }

    /** Continues the start after a lookup, unless the stream has ended meanwhile. */
    private <T> void whenFound(CompletableFuture<T> lookup, Consumer<T> next) {
        LoopFutures.finish(
                here.loop(),
                LoopFutures.onLoopUnlessDone(here.loop(), lookup),
                found -> {
                    if (state == State.STARTING) {
                        next.accept(found);
                    }
                },
                why -> end(why.code(), why.getMessage()));
    }

    private void join(SubscribeStart start, Collection<TopicView> found) {
        begin(found, List.of());
        delivery = new Delivery(gateway, here, credit, List.of(), this);
        group = new GroupPlace(here, start, topics, delivery, this);
        group.join();
    }

    private void resolve(SubscribeStart start, Map<String, TopicView> found) {
        List<SubscriptionPlan> plans = new ArrayList<>();
        topics.split(start).forEach((name, alone) -> plans.add(new SubscriptionPlan(alone, found.get(name))));
        int partitions =
                plans.stream().mapToInt(SubscriptionPlan::partitionCount).sum();
        if (plans.size() > 1 && partitions > GatewayLimits.PARTITIONS_MAX) {
            end(
                    ErrorCode.INVALID_REQUEST,
                    "the topics have " + partitions + " partitions, and a stream reads at most "
                            + GatewayLimits.PARTITIONS_MAX + "; use several streams");
            return;
        }
        whenFound(
                LoopFutures.all(
                        plans.stream().map(plan -> plan.resolve(here.offsets())).toList()),
                readings -> open(plans, readings.stream().flatMap(List::stream).toList()));
    }

    private void open(List<SubscriptionPlan> plans, List<PartitionReading> readings) {
        begin(plans.stream().map(SubscriptionPlan::topic).toList(), readings);
        for (SubscriptionPlan plan : plans) {
            plan.problems()
                    .forEach((index, why) ->
                            onEnded(new TopicPartition(plan.topic().name(), index), -1, why));
        }
        delivery = new Delivery(gateway, here, credit, readings, this);
        delivery.pump();
    }

    private void begin(Collection<TopicView> found, List<PartitionReading> readings) {
        state = State.OPEN;
        SubscribeStarted.Builder started =
                SubscribeStarted.newBuilder().setReadCommitted(readCommitted).setFiltered(!filter.matchesAll());
        for (TopicView topic : found) {
            ByteString id = ByteString.copyFrom(topic.id().toBytes());
            started.putTopicIds(topic.name(), id).setTopicId(found.size() == 1 ? id : ByteString.EMPTY);
        }
        readings.forEach(reading -> started.addPartitions(started(reading)));
        link.send(SubscribeResponse.newBuilder().setStarted(started).build());
    }

    private static PartitionStarted started(PartitionReading reading) {
        return PartitionStarted.newBuilder()
                .setTopic(reading.partition().topic())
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
    public RecordMatcher filter() {
        return filter;
    }

    @Override
    public long messageBytesMax() {
        return messageBytesMax;
    }

    @Override
    public void onSkipped(RecordsSkipped skipped) {
        link.send(SubscribeResponse.newBuilder().setSkipped(skipped).build());
        if (group != null) {
            group.commitSkipped();
        }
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
            delivery.reportSkips();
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
    public void onTaken(List<TopicPartition> partitions) {
        Map<String, PartitionsTaken.Builder> taken = new TreeMap<>();
        for (TopicPartition each : partitions) {
            taken.computeIfAbsent(
                            each.topic(), topic -> PartitionsTaken.newBuilder().setTopic(topic))
                    .addPartitions(each.partition());
        }
        taken.values()
                .forEach(ofTopic -> link.send(
                        SubscribeResponse.newBuilder().setTaken(ofTopic).build()));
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
