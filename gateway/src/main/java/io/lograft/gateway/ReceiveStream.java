package io.lograft.gateway;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Timer;
import io.lograft.broker.request.RequestKind;
import io.lograft.client.core.TopicView;
import io.lograft.client.core.queue.Lease;
import io.lograft.client.core.queue.LeasedRecord;
import io.lograft.client.core.queue.Leases;
import io.lograft.client.core.queue.QueueMember;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueStart;
import io.lograft.proto.v1.ReceiveRequest;
import io.lograft.proto.v1.ReceiveResponse;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One worker's conversation. It joins the queue, then passes records from the leaders and acknowledgements to them. It holds no record: what the worker
 * cannot take at once is handed back. Owned by its connection's loop.
 */
@NullMarked
final class ReceiveStream implements LinkHandler<ReceiveRequest>, GatewayStream, QueueMember.Worker {
    private static final long CREDIT_MAX = 1_000_000;

    /** A worker that has been silent for this many lock durations loses its stream, so that it does not wait for records unawares. */
    private static final int SILENT_LOCKS_MAX = 10;

    private final Gateway gateway;
    private final LoopGateway here;
    private final Link<ReceiveResponse> link;
    private final String host;
    private final FetchPacing pacing;
    private final long openedNs;
    private @Nullable QueueMember member;
    private ReceiveResponse.Builder outgoing = ReceiveResponse.newBuilder();
    private long credit;
    private int unanswered;

    /** Results since the link was last ready. */
    private int unsentResults;

    /** Runs from the first delivery after the worker's last request. */
    private @Nullable Timer silence;

    /** The worker may hang. Further records would lose attempts without being tried. */
    private boolean silent;

    private boolean started;
    private boolean pumpDue;
    private boolean ended;
    private boolean stopping;
    private boolean stopped;

    /** How the stream ends once all acknowledgements have their results; null while it continues. */
    private @Nullable ErrorCode ending;

    ReceiveStream(Gateway gateway, LoopGateway here, Link<ReceiveResponse> link, String host) {
        this.gateway = gateway;
        this.here = here;
        this.link = link;
        this.host = host;
        this.pacing = new FetchPacing(gateway.responses(), here.loop(), this::pumpSoon);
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
        endSilence();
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
        request.getAcknowledgementsList().forEach(this::acknowledge);
        pumpSoon();
    }

    private void acknowledge(QueueAcknowledgement whole) {
        Lease lease = member == null ? null : member.leaseOf(whole.getPartition());
        QueueDecision decision = QueueDecision.of(whole);
        QueueAcknowledgement sent = QueueMessages.withoutReason(whole);
        unanswered++;
        if (decision.lockId() != 0) {
            onResult(sent, Errors.of(ErrorCode.INVALID_REQUEST, "a lock_id is for records of Pull; call Acknowledge"));
        } else if (lease == null || (decision.hasDetails() && !lease.hasAnswered())) {
            onResult(sent, Errors.of(ErrorCode.LOCK_LOST, ErrorCode.LOCK_LOST.text()));
        } else if (decision.hasDetails() && !lease.takesDetails()) {
            onResult(sent, Errors.of(ErrorCode.UNSUPPORTED_VERSION, QueueDecision.DETAILS_UNSUPPORTED));
        } else {
            lease.acknowledge(
                    sent.getPartition(),
                    sent.getOffset(),
                    sent.getDeliveryCount(),
                    decision,
                    error -> onResult(sent, error));
        }
    }

    private void onResult(QueueAcknowledgement sent, Error error) {
        outgoing.addResults(QueueMessages.result(sent, error));
        unanswered--;
        unsentResults++;
    }

    private @Nullable String problem(ReceiveRequest request) {
        if (request.hasStart() == started) {
            return "the first request, and only that, must have a start";
        }
        String oversized = GatewayLimits.oversized(request.getStart());
        if (oversized != null) {
            return oversized;
        }
        if (credit > CREDIT_MAX || request.getAcknowledgementsCount() > GatewayLimits.RECORDS_MAX) {
            return "the credit is " + credit + " and the request has " + request.getAcknowledgementsCount()
                    + " acknowledgements; allowed: " + CREDIT_MAX + " and " + GatewayLimits.RECORDS_MAX;
        }
        return QueueMessages.problem(request.getAcknowledgementsList());
    }

    private void find(QueueStart start) {
        QueueMember joining = here.newWorker(start, host, this);
        member = joining;
        here.topics().find(start.getTopic(), new TopicDirectory.Found() {
            @Override
            public void onTopic(TopicView topic) {
                joining.join(topic.id());
            }

            @Override
            public void onFailed(LograftException why) {
                end(why.code(), String.valueOf(why.getMessage()));
            }
        });
    }

    @Override
    public int onRecords(Lease from, List<LeasedRecord> records) {
        int taken = ending != null || stopping || silent ? 0 : (int) Math.min(credit, records.size());
        credit -= taken;
        records.subList(0, taken).forEach(record -> outgoing.addRecords(QueueMessages.record(record)));
        if (taken > 0 && silence == null) {
            awaitRequest(records.get(0).lockMs());
        }
        send();
        return taken;
    }

    /** The pause begins shortly before the lock ends, because the leader offers the record again at that moment. */
    private void awaitRequest(long lockMs) {
        silence = here.loop().schedule(lockMs - lockMs / 10, () -> {
            silent = true;
            pumpSoon();
            silence = here.loop()
                    .schedule(
                            (SILENT_LOCKS_MAX - 1) * lockMs,
                            () -> end(
                                    ErrorCode.TIMED_OUT,
                                    "the worker has sent nothing for about " + SILENT_LOCKS_MAX * lockMs
                                            + " ms after a delivery; acknowledge or renew every record, and receive again"));
        });
    }

    private void endSilence() {
        if (silence != null) {
            silence.cancel();
        }
        silence = null;
        silent = false;
    }

    private void send() {
        if (outgoing.getRecordsCount() + outgoing.getResultsCount() > 0) {
            ReceiveResponse message = outgoing.build();
            outgoing = ReceiveResponse.newBuilder();
            gateway.listener().onBytes(RequestKind.SUBSCRIBE, message.getSerializedSize());
            link.send(message);
        }
    }

    /** The worker learns it from the results of its acknowledgements. */
    @Override
    public void onLost(Lease lease) {}

    @Override
    public void onFailed(LograftException why) {
        end(why.code(), String.valueOf(why.getMessage()));
    }

    @Override
    public void onChanged() {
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
        send();
        // A worker that is behind, or over its quota, can still acknowledge what it holds.
        if (link.isReady()) {
            unsentResults = 0;
        }
        link.setReading(unanswered + unsentResults < GatewayLimits.RECORDS_MAX);
        Leases leases = member == null ? null : member.leases();
        if (leases != null) {
            pacing.fetch(leases, ending == null && !stopping && !silent && link.isReady() ? credit : 0);
        }
        boolean quiet = leases == null || leases.areQuiet();
        if (stopping && !stopped && quiet) {
            stopped = true;
            link.send(ReceiveResponse.newBuilder().setStopped(true).build());
        }
        if (ending != null && quiet) {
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

    /** A worker that ends gracefully has left the queue when its stream closes. */
    private void end(ErrorCode code, String message) {
        if (ended) {
            return;
        }
        cleanUp(code, code == ErrorCode.NONE ? link::close : () -> {});
        if (code != ErrorCode.NONE) {
            send();
            link.closeWithError(code, message);
        }
    }

    private void cleanUp(ErrorCode code, Runnable onLeft) {
        if (ended) {
            return;
        }
        ended = true;
        endSilence();
        here.ended(this);
        pacing.release();
        if (member == null) {
            onLeft.run();
        } else {
            if (code == ErrorCode.SHUTTING_DOWN) {
                member.leases().returnAll();
            }
            var unused = member.leave().thenRun(onLeft);
        }
        gateway.work().end();
        gateway.listener().onAnswered(RequestKind.SUBSCRIBE, here.loop().clock().monotonicNs() - openedNs, code);
    }
}
