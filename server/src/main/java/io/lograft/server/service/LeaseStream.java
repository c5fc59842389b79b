package io.lograft.server.service;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.queue.Fetched;
import io.lograft.broker.queue.ShareSession;
import io.lograft.broker.queue.window.Acknowledgement;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Request;
import io.lograft.proto.v1.AcknowledgementResult;
import io.lograft.proto.v1.LeaseFetch;
import io.lograft.proto.v1.LeasePartitions;
import io.lograft.proto.v1.LeaseRequest;
import io.lograft.proto.v1.LeaseResponse;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One worker's stream at a leader: a session whose records are sent decoded. Owned by the connection's loop. */
@NullMarked
final class LeaseStream implements LinkHandler<LeaseRequest> {
    private static final int MESSAGE_BYTES = 256 << 10;
    private static final int LIST_MAX = 10_000;

    private final BrokerApi broker;
    private final Caller caller;
    private final Link<LeaseResponse> link;
    private final EventLoop loop;
    private @Nullable ShareSession session;
    private @Nullable TopicId topic;
    private LeaseResponse.Builder outgoing = LeaseResponse.newBuilder();
    private int unanswered;
    private boolean sendDue;
    private boolean over;

    LeaseStream(BrokerApi broker, Caller caller, Link<LeaseResponse> link, EventLoop loop) {
        this.broker = broker;
        this.caller = caller;
        this.link = link;
        this.loop = loop;
    }

    @Override
    public void onMessage(LeaseRequest request) {
        if (over) {
            return;
        }
        try {
            require(request.hasStart() == (session == null), "the first request, and only that, must have a start");
            require(
                    Math.max(
                                    request.getAcknowledgementsCount(),
                                    request.getPartitions().getPartitionsCount())
                            <= LIST_MAX,
                    "a request may have " + LIST_MAX + " acknowledgements and partitions");
            if (session == null) {
                session = broker.queues().open(request.getStart().getQueue(), true, loop);
            }
            take(request, session);
        } catch (LograftException refused) {
            onClosed(Closed.normally());
            link.closeWithError(refused.code(), String.valueOf(refused.getMessage()));
        }
    }

    private void take(LeaseRequest request, ShareSession open) {
        if (request.hasPartitions()) {
            want(request.getPartitions(), open);
        }
        if (request.getAcknowledgementsCount() > 0) {
            Request admitted = open.admit(caller, false);
            unanswered += request.getAcknowledgementsCount();
            request.getAcknowledgementsList().stream()
                    .collect(Collectors.groupingBy(
                            QueueAcknowledgement::getPartition, TreeMap::new, Collectors.toList()))
                    .forEach((index, sent) -> acknowledge(open, admitted, partition(index), sent));
            gateReading();
        }
        if (request.getReturnAll()) {
            open.returnAll();
        }
        if (request.getCancel()) {
            open.stopWaiting();
        }
        if (request.hasFetch()) {
            LeaseFetch fetch = request.getFetch();
            require(!open.isFetching() && fetch.getRecordsMax() > 0, "send one fetch at a time, for 1 record or more");
            open.fetch(
                    open.admit(caller, true),
                    fetch.getRecordsMax(),
                    1,
                    MESSAGE_BYTES,
                    false,
                    fetch.getWait() ? Long.MAX_VALUE : 0,
                    fetched -> onFetched(open, fetched));
        }
    }

    private void want(LeasePartitions partitions, ShareSession open) {
        TopicIdPartition first = Messages.partition(partitions.getTopicId(), 0);
        require(
                first != null && (topic == null || topic.equals(first.topicId())),
                "topic_id must be 16 bytes, and the same throughout a stream");
        topic = Objects.requireNonNull(first).topicId();
        Set<TopicIdPartition> wanted = partitions.getPartitionsList().stream()
                .map(this::partition)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        open.want(
                wanted,
                open.wanted().stream().filter(id -> !wanted.contains(id)).toList());
    }

    private TopicIdPartition partition(int index) {
        require(topic != null && index >= 0, "name the partitions first, by indexes below 2^31");
        return new TopicIdPartition(Objects.requireNonNull(topic), index);
    }

    private void acknowledge(
            ShareSession open, Request admitted, TopicIdPartition id, List<QueueAcknowledgement> sent) {
        List<Acknowledgement> decisions = new ArrayList<>(sent.size());
        for (QueueAcknowledgement one : sent) {
            require(
                    one.getOutcome() != QueueOutcome.QUEUE_OUTCOME_UNSPECIFIED
                            && one.getOutcome() != QueueOutcome.UNRECOGNIZED,
                    "an acknowledgement has the outcome " + one.getOutcomeValue());
            decisions.add(
                    new Acknowledgement(one.getOffset(), one.getOffset(), one.getDeliveryCount(), one.getOutcome()));
        }
        open.acknowledge(admitted, id, decisions, false, codes -> {
            for (int i = 0; i < codes.size(); i++) {
                AcknowledgementResult.Builder result =
                        outgoing.addResultsBuilder().setAcknowledgement(sent.get(i));
                if (codes.get(i) != ErrorCode.NONE) {
                    result.setError(Messages.error(codes.get(i), ShareSession.explain(codes.get(i))));
                }
            }
            unanswered -= codes.size();
            sendSoon();
        });
    }

    private void onFetched(ShareSession open, Fetched fetched) {
        outgoing.addAllRecords(open.decode(fetched, MESSAGE_BYTES)).setFetched(true);
        // An error that a retry cannot mend matters most.
        fetched.refused().values().stream()
                .min(Comparator.comparing(refusal -> refusal.code().refreshMetadata()))
                .ifPresent(refusal -> outgoing.setError(Messages.error(refusal.code(), refusal.message())));
        send();
        fetched.memory().release();
    }

    private void sendSoon() {
        if (!sendDue) {
            sendDue = true;
            loop.execute(this::send);
        }
    }

    private void send() {
        sendDue = false;
        LeaseResponse response = outgoing.build();
        outgoing = LeaseResponse.newBuilder();
        if (!over && (response.getFetched() || response.getResultsCount() > 0)) {
            link.send(response);
            gateReading();
        }
    }

    private void gateReading() {
        link.setReading(link.isReady() && unanswered < LIST_MAX);
    }

    @Override
    public void onReady() {
        gateReading();
    }

    @Override
    public void onClosed(Closed cause) {
        over = true;
        if (session != null) {
            session.close();
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new LograftException(ErrorCode.INVALID_REQUEST, problem + "; see queue.proto");
        }
    }
}
