package io.lograft.features.queues.grpc;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.features.queues.delivery.Fetched;
import io.lograft.features.queues.delivery.Queues;
import io.lograft.features.queues.delivery.ShareSession;
import io.lograft.features.queues.window.Acknowledgement;
import io.lograft.features.queues.window.Limit;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.v1.LeaseDecisions;
import io.lograft.proto.v1.LeaseFetch;
import io.lograft.proto.v1.LeasePartitions;
import io.lograft.proto.v1.LeaseRange;
import io.lograft.proto.v1.LeaseRequest;
import io.lograft.proto.v1.LeaseResponse;
import io.lograft.proto.v1.LeaseResult;
import io.lograft.proto.v1.QueueOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One worker's stream at a leader: a session whose records are cut out of their batches. Owned by the connection's loop. */
public final class LeaseStream implements LinkHandler<LeaseRequest> {
    private static final int MESSAGE_BYTES = 256 << 10;
    private static final int LIST_MAX = 10_000;

    private final Queues queues;
    private final Caller caller;
    private final Link<LeaseResponse> link;
    private final EventLoop loop;
    private @Nullable ShareSession session;
    private @Nullable TopicId topic;
    private LeaseResponse.Builder outgoing = LeaseResponse.newBuilder();
    /** Held back while the worker is behind, or over its quota. */
    private @Nullable LeaseFetch nextFetch;

    private int unanswered;

    /** Results and responses since the link was last ready. */
    private int unsent;

    private boolean checksDue;
    private boolean sendDue;
    private boolean over;

    public LeaseStream(Queues queues, Caller caller, Link<LeaseResponse> link, EventLoop loop) {
        this.queues = queues;
        this.caller = caller;
        this.link = link;
        this.loop = loop;
    }

    @Override
    public void onMessage(LeaseRequest request) {
        if (over) {
            return;
        }
        orClose(() -> {
            require(request.hasStart() == (session == null), "the first request, and only that, must have a start");
            require(
                    Math.max(
                                    request.getDecisionsList().stream()
                                            .flatMap(decisions -> decisions.getRangesList().stream())
                                            .mapToLong(range -> Integer.toUnsignedLong(range.getLength()))
                                            .sum(),
                                    request.getPartitions().getPartitionsCount())
                            <= LIST_MAX,
                    "a request may have " + LIST_MAX + " acknowledgements and partitions");
            if (session == null) {
                session = queues.open(request.getStart().getQueue(), request.getWorkerId(), loop);
            }
            take(request, session);
        });
    }

    private void orClose(Runnable step) {
        try {
            step.run();
        } catch (LograftException refused) {
            onClosed(Closed.normally());
            link.closeWithError(refused.code(), String.valueOf(refused.getMessage()));
        }
    }

    private void take(LeaseRequest request, ShareSession open) {
        if (request.hasPartitions()) {
            want(request.getPartitions(), open);
        }
        if (request.getDecisionsCount() > 0) {
            Request admitted = open.admitDecisions(caller);
            request.getDecisionsList().forEach(decisions -> acknowledge(open, admitted, decisions));
        }
        if (request.getReturnAll()) {
            open.returnAll();
        }
        if (request.getCancel()) {
            open.stopWaiting();
            endHeldFetch();
        }
        if (request.hasFetch()) {
            require(
                    !open.isFetching()
                            && nextFetch == null
                            && request.getFetch().getRecordsMax() > 0,
                    "send one fetch at a time, for 1 record or more");
            nextFetch = request.getFetch();
        }
        if (request.getCheckDue()) {
            require(!checksDue, "send one check_due at a time");
            checksDue = true;
            open.checkDue(open.admitDecisions(caller), none -> {
                checksDue = false;
                outgoing.setNothingDue(none);
                send();
            });
        }
        if (request.equals(LeaseRequest.getDefaultInstance())) {
            unsent++;
            link.send(LeaseResponse.getDefaultInstance());
        }
        fetchIfReady(open);
        if (nextFetch != null && !nextFetch.getWait()) {
            // The worker can use its credit at another leader.
            endHeldFetch();
        }
        gateReading();
    }

    private void endHeldFetch() {
        if (nextFetch != null) {
            nextFetch = null;
            outgoing.setFetched(true);
            send();
        }
    }

    private void fetchIfReady(ShareSession open) {
        LeaseFetch fetch = nextFetch;
        if (fetch != null && link.isReady()) {
            nextFetch = null;
            Request admitted = open.admit(caller, true);
            long lockId = queues.takesDetails() ? fetch.getLockId() : 0;
            open.fetch(
                    admitted,
                    new Limit(fetch.getRecordsMax(), MESSAGE_BYTES, false, lockId),
                    1,
                    fetch.getWait() ? Long.MAX_VALUE : 0,
                    fetched -> onFetched(open, admitted, fetched, lockId));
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

    private void acknowledge(ShareSession open, Request admitted, LeaseDecisions sent) {
        require(sent.getRangesCount() > 0, "decisions must have a range");
        TopicIdPartition partition = partition(sent.getPartition());
        List<Acknowledgement> decisions = new ArrayList<>(sent.getRangesCount());
        // By the index of the first record that has the decision.
        NavigableMap<Integer, QueueDecision> byIndex = new TreeMap<>();
        int records = 0;
        for (LeaseRange range : sent.getRangesList()) {
            Acknowledgement one = acknowledgement(range);
            if (records == 0
                    || one.decision().hasDetails()
                    || byIndex.lastEntry().getValue().hasDetails()) {
                byIndex.put(records, one.decision());
            }
            decisions.add(queues.problem(one.decision()) == null ? one : one.refused());
            records += one.length();
        }
        int count = records;
        long id = sent.getId();
        unanswered += count;
        open.acknowledge(admitted, partition, decisions, false, codes -> {
            LeaseResult.Builder result = outgoing.addResultsBuilder().setId(id);
            addFailures(result, partition.topicId(), codes, count, byIndex);
            unanswered -= count;
            unsent += result.getFailuresCount() + 1;
            sendSoon();
        });
    }

    private void addFailures(
            LeaseResult.Builder result,
            TopicId about,
            List<ErrorCode> codes,
            int count,
            NavigableMap<Integer, QueueDecision> byIndex) {
        for (int first = 0, end; first < codes.size(); first = end) {
            ErrorCode code = codes.get(first);
            end = first + 1;
            while (end < codes.size() && codes.get(end) == code && !byIndex.containsKey(end)) {
                end++;
            }
            if (code != ErrorCode.NONE) {
                Refusal why = queues.explain(
                        code,
                        about,
                        Objects.requireNonNull(byIndex.floorEntry(first)).getValue());
                result.addFailuresBuilder()
                        .setIndex(first)
                        .setLength(codes.size() == 1 ? count : end - first)
                        .setError(Messages.error(why.code(), why.message()));
            }
        }
    }

    private static Acknowledgement acknowledgement(LeaseRange range) {
        QueueOutcome outcome = range.getOutcome();
        if (outcome == QueueOutcome.QUEUE_OUTCOME_UNSPECIFIED || outcome == QueueOutcome.UNRECOGNIZED) {
            throw invalid("an acknowledgement has the outcome " + range.getOutcomeValue());
        }
        long lastOffset = range.getOffset() + range.getLength() - 1;
        if (range.getLength() == 0 || lastOffset < range.getOffset()) {
            throw invalid("a range has " + range.getLength() + " records from offset " + range.getOffset()
                    + "; it needs 1 or more, with offsets below 2^63");
        }
        return new Acknowledgement(range.getOffset(), lastOffset, range.getDeliveryCount(), QueueDecision.of(range));
    }

    private void onFetched(ShareSession open, Request request, Fetched fetched, long lockId) {
        LeaseResponse records = open.extract(fetched, MESSAGE_BYTES);
        if (lockId != 0) {
            open.handOver(fetched);
            outgoing.setLockId(lockId).setHasSuspect(fetched.hasSuspect());
        }
        request.transferred(records.getSerializedSize());
        outgoing.mergeFrom(records).setFetched(true).setContended(fetched.contended());
        // An error that a retry cannot fix matters most.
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
        LeaseResponse response = outgoing.setTakesDetails(queues.takesDetails()).build();
        outgoing = LeaseResponse.newBuilder();
        if (!over && (response.getFetched() || response.hasNothingDue() || response.getResultsCount() > 0)) {
            unsent++;
            link.send(response);
            gateReading();
        }
    }

    /** A worker that is behind, or over its quota, can still acknowledge and renew what it holds. */
    private void gateReading() {
        if (link.isReady()) {
            unsent = 0;
        }
        link.setReading(unanswered + unsent < LIST_MAX);
    }

    @Override
    public void onReady() {
        if (session != null && !over) {
            ShareSession open = session;
            orClose(() -> fetchIfReady(open));
        }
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
            throw invalid(problem);
        }
    }

    private static LograftException invalid(String problem) {
        return new LograftException(ErrorCode.INVALID_REQUEST, problem + "; see queue.proto");
    }
}
