package io.lograft.gateway;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Timer;
import io.lograft.base.TopicId;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.request.RequestKind;
import io.lograft.client.core.Failures;
import io.lograft.client.core.GroupMember;
import io.lograft.client.core.GroupNews;
import io.lograft.client.core.GroupSubscription;
import io.lograft.client.core.TopicView;
import io.lograft.proto.v1.LeaseResponse;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueRecord;
import io.lograft.proto.v1.QueueStart;
import io.lograft.proto.v1.ReceiveRequest;
import io.lograft.proto.v1.ReceiveResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One worker's conversation. It joins the queue, then passes records from the leaders and acknowledgements to them. It holds no record: what the worker
 * cannot take at once is handed back. Owned by its connection's loop.
 */
@NullMarked
final class ReceiveStream implements LinkHandler<ReceiveRequest>, GatewayStream, Lease.Owner {
    private static final long CREDIT_MAX = 1_000_000;
    private static final long MESSAGE_BYTES = 256 << 10;

    /** What a record is assumed to take before it is seen. The transport charges the real size. */
    private static final long RECORD_BYTES = 16 << 10;

    private static final long LEAVE_MS = 5_000;

    private final Gateway gateway;
    private final LoopGateway here;
    private final Link<ReceiveResponse> link;
    private final String host;
    private final SendPermit permit;
    private final long openedNs;
    private @Nullable GroupMember member;
    private @Nullable Leases leases;
    private long credit;
    private int unanswered;

    /** Results since the link was last ready. */
    private int unsentResults;

    private boolean started;
    private boolean pumpDue;
    private boolean ended;
    private boolean stopping;
    private boolean stopped;

    /** How the stream ends once all acknowledgements have their results; null while it goes on. */
    private @Nullable ErrorCode ending;

    ReceiveStream(Gateway gateway, LoopGateway here, Link<ReceiveResponse> link, String host) {
        this.gateway = gateway;
        this.here = here;
        this.link = link;
        this.host = host;
        this.permit = new SendPermit(gateway.responses(), here.loop(), this::pumpSoon);
        this.openedNs = here.loop().clock().monotonicNs();
        gateway.work().begin();
        here.opened(this);
        if (gateway.work().isStopping()) {
            here.loop().execute(this::drain);
        }
    }

    @Override
    public void onMessage(ReceiveRequest request) {
        if (ended) {
            return;
        }
        if (started && request.equals(ReceiveRequest.getDefaultInstance())) {
            unsentResults++;
            link.send(ReceiveResponse.getDefaultInstance());
        }
        credit += Integer.toUnsignedLong(request.getCredit());
        stopping |= request.getStop();
        String problem = problem(request);
        if (problem != null) {
            end(ErrorCode.INVALID_REQUEST, problem);
            return;
        }
        if (!started) {
            started = true;
            find(request.getStart());
        }
        List<QueueAcknowledgement> lost = new ArrayList<>();
        for (QueueAcknowledgement acknowledgement : request.getAcknowledgementsList()) {
            Lease lease = leases == null ? null : leases.of(acknowledgement.getPartition());
            if (lease == null) {
                lost.add(acknowledgement);
            } else {
                unanswered++;
                lease.acknowledge(acknowledgement);
            }
        }
        refuse(lost, ErrorCode.LOCK_LOST, ErrorCode.LOCK_LOST.text());
        pumpSoon();
    }

    private @Nullable String problem(ReceiveRequest request) {
        if (request.hasStart() == started) {
            return "the first request, and only that, must have a start";
        }
        if (credit > CREDIT_MAX || request.getAcknowledgementsCount() > GatewayLimits.RECORDS_MAX) {
            return "the credit is " + credit + " and the request has " + request.getAcknowledgementsCount()
                    + " acknowledgements; allowed: " + CREDIT_MAX + " and " + GatewayLimits.RECORDS_MAX;
        }
        return request.getAcknowledgementsList().stream()
                .filter(one -> one.getOutcome() == QueueOutcome.QUEUE_OUTCOME_UNSPECIFIED
                        || one.getOutcome() == QueueOutcome.UNRECOGNIZED)
                .map(one -> "the acknowledgement of offset " + one.getOffset() + " has the outcome "
                        + one.getOutcomeValue() + "; set one of QueueOutcome")
                .findFirst()
                .orElse(null);
    }

    private void find(QueueStart start) {
        here.topics().find(start.getTopic(), new TopicDirectory.Found() {
            @Override
            public void onTopic(TopicView topic) {
                if (!ended) {
                    member = here.newWorker(start, host, () -> here.loop().execute(() -> onNews(start, topic.id())));
                    member.subscribe(GroupSubscription.to(List.of(start.getTopic())));
                }
            }

            @Override
            public void onFailed(LograftException why) {
                end(why.code(), String.valueOf(why.getMessage()));
            }
        });
    }

    private void onNews(QueueStart start, TopicId topic) {
        GroupMember joined = Objects.requireNonNull(member);
        GroupNews news = ended ? null : joined.inbox().take();
        if (news != null && news.failure() != null) {
            end(news.failure().code(), String.valueOf(news.failure().getMessage()));
        } else if (news != null && news.assignment() != null) {
            joined.settle(news.assignment());
            if (leases == null) {
                leases = new Leases(
                        here,
                        start,
                        topic,
                        this,
                        () -> end(
                                ErrorCode.UNKNOWN_TOPIC,
                                "topic '" + start.getTopic() + "' was deleted, or may no longer be described"));
                leases.open();
            }
        }
    }

    @Override
    public void onResponse(Lease from, LeaseResponse response) {
        if (ended) {
            return;
        }
        List<QueueRecord> records = response.getRecordsList();
        int taken = ending != null || stopping ? 0 : (int) Math.min(credit, records.size());
        ReceiveResponse.Builder passed = ReceiveResponse.newBuilder().addAllRecords(records.subList(0, taken));
        response.getResultsList().stream().filter(from::settles).forEach(passed::addResults);
        credit -= taken;
        unanswered -= passed.getResultsCount();
        unsentResults += passed.getResultsCount();
        if (taken < records.size()) {
            from.giveBack(records.subList(taken, records.size()));
        }
        if (taken + passed.getResultsCount() > 0) {
            ReceiveResponse message = passed.build();
            gateway.listener().onBytes(RequestKind.SUBSCRIBE, message.getSerializedSize());
            link.send(message);
        }
        if (Failures.code(response.getError()) == ErrorCode.NOT_ALLOWED) {
            end(ErrorCode.NOT_ALLOWED, response.getError().getMessage());
        } else if (response.hasError()) {
            here.metadata().hedge();
        }
        pumpSoon();
    }

    @Override
    public void onLost(Lease lease, Closed cause, List<QueueAcknowledgement> open) {
        if (ended) {
            return;
        }
        unanswered -= open.size();
        refuse(
                open,
                ErrorCode.UNKNOWN_OUTCOME,
                "the connection to the leader was lost; the record may be delivered again");
        if (cause.code() == ErrorCode.NOT_ALLOWED
                || cause.code() == ErrorCode.INVALID_REQUEST
                || cause.code() == ErrorCode.INVALID_GROUP) {
            end(cause.code(), cause.message());
        } else {
            Objects.requireNonNull(leases).onLost(lease);
            pumpSoon();
        }
    }

    private void refuse(List<QueueAcknowledgement> acknowledgements, ErrorCode code, String message) {
        if (!acknowledgements.isEmpty()) {
            unsentResults += acknowledgements.size();
            ReceiveResponse.Builder response = ReceiveResponse.newBuilder();
            acknowledgements.forEach(
                    one -> response.addResultsBuilder().setAcknowledgement(one).setError(Errors.of(code, message)));
            link.send(response.build());
        }
    }

    @Override
    public void onResumed() {
        pumpSoon();
    }

    @Override
    public void onReady() {
        pumpSoon();
    }

    private void pumpSoon() {
        if (!pumpDue) {
            pumpDue = true;
            here.loop().execute(this::pump);
        }
    }

    private void pump() {
        pumpDue = false;
        if (ended) {
            return;
        }
        // A worker that is behind, or over its quota, can still acknowledge what it holds.
        if (link.isReady()) {
            unsentResults = 0;
        }
        link.setReading(unanswered + unsentResults < GatewayLimits.RECORDS_MAX);
        if (leases != null) {
            long usable = ending == null && !stopping && link.isReady() ? credit : 0;
            boolean pulls = leases.wouldPull(usable);
            if (!pulls && leases.promised() == 0) {
                permit.release();
            }
            MemoryPool pool = gateway.responses();
            leases.fetch(
                    usable,
                    pulls && permit.acquire(Math.min(MESSAGE_BYTES, usable * RECORD_BYTES)),
                    pool.usedBytes() > pool.limitBytes() / 2);
        }
        boolean quiet = leases == null || leases.areQuiet();
        if (stopping && !stopped && quiet) {
            stopped = true;
            link.send(ReceiveResponse.newBuilder().setStopped(true).build());
        }
        if (ending != null && unanswered == 0 && quiet) {
            end(ending, "the node is stopping; receive at another node");
        }
    }

    @Override
    public boolean onHalfClosed() {
        ending = ErrorCode.NONE;
        pumpSoon();
        return true;
    }

    @Override
    public void drain() {
        ending = ending == null ? ErrorCode.SHUTTING_DOWN : ending;
        pumpSoon();
    }

    @Override
    public void onClosed(Closed cause) {
        cleanUp(ErrorCode.NONE, () -> {});
    }

    /** A worker that ends in good order has left the queue when its stream closes. */
    private void end(ErrorCode code, String message) {
        if (ended) {
            return;
        }
        cleanUp(code, code == ErrorCode.NONE ? link::close : () -> {});
        if (code != ErrorCode.NONE) {
            link.closeWithError(code, message);
        }
    }

    private void cleanUp(ErrorCode code, Runnable onLeft) {
        if (ended) {
            return;
        }
        ended = true;
        here.ended(this);
        permit.release();
        if (leases != null) {
            if (code == ErrorCode.SHUTTING_DOWN) {
                leases.returnAll();
            }
            leases.close();
        }
        if (member == null) {
            onLeft.run();
        } else {
            Timer late = here.loop().schedule(LEAVE_MS, member::close);
            var unused = member.leave()
                    .whenComplete((left, failed) -> here.loop().run(() -> {
                        late.cancel();
                        onLeft.run();
                    }));
        }
        gateway.work().end();
        gateway.listener().onAnswered(RequestKind.SUBSCRIBE, here.loop().clock().monotonicNs() - openedNs, code);
    }
}
