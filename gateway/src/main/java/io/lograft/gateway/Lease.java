package io.lograft.gateway;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.TopicId;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AcknowledgementResult;
import io.lograft.proto.v1.LeaseRequest;
import io.lograft.proto.v1.LeaseResponse;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueRecord;
import io.lograft.proto.v1.QueueStart;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** A worker's stream to one leader. Owned by the worker's loop. */
@NullMarked
final class Lease implements LinkHandler<LeaseResponse> {
    private static final long PAUSE_MS = 50;

    /** A larger response may have been cut short by its size. */
    private static final int SMALL_BYTES = 64 << 10;

    /** A leader answers well within this time, unless it waits for records. */
    private static final long SILENCE_MS = 30_000;

    /** The worker's conversation. */
    interface Owner {
        void onResponse(Lease from, LeaseResponse response);

        /** The locks are gone, and these acknowledgements will get no result. */
        void onLost(Lease lease, Closed cause, List<QueueAcknowledgement> unanswered);

        /** The lease can fetch again. */
        void onResumed();
    }

    private final EventLoop loop;
    private final Owner owner;
    private final Link<LeaseRequest> link;
    private final Map<QueueAcknowledgement, Integer> unanswered = new LinkedHashMap<>();
    private LeaseRequest.Builder outgoing;
    private List<Integer> partitions = List.of();

    /** The records that the fetch in progress asks for; 0 without one. */
    private int asked;

    /** Records that were handed back, until the leader confirms that. */
    private int returning;

    private boolean waits;
    private boolean cancelled;
    private boolean dry;
    private boolean paused;
    private boolean closed;
    private long owedSinceMs;
    private long turn;

    Lease(LoopGateway here, Address leader, QueueStart start, Owner owner) {
        this.loop = here.loop();
        this.owner = owner;
        this.outgoing = LeaseRequest.newBuilder().setStart(start);
        this.link = here.net().open(leader, Rpc.LEASE, this, loop);
    }

    void read(TopicId topic, List<Integer> led) {
        if (!led.equals(partitions)) {
            partitions = led;
            outgoing.getPartitionsBuilder()
                    .clear()
                    .setTopicId(ByteString.copyFrom(topic.toBytes()))
                    .addAllPartitions(led);
        }
    }

    /** Whether it can fetch now. */
    boolean isIdle() {
        return asked == 0 && !paused && !partitions.isEmpty();
    }

    boolean isQuiet() {
        return asked == 0 && returning == 0;
    }

    /** Whether its last fetch took all that there was. */
    boolean isDry() {
        return dry;
    }

    /** The records that it is about to bring. */
    int promised() {
        return waits ? 0 : asked;
    }

    /** The credit that its wait holds. A wait for one record holds none. */
    int reserved() {
        return waits && !cancelled && asked > 1 ? asked : 0;
    }

    /** The number that its last pull had. */
    long turn() {
        return turn;
    }

    void pull(int recordsMax, long number) {
        turn = number;
        fetch(recordsMax, false);
    }

    void await(int recordsMax) {
        fetch(recordsMax, true);
    }

    private void fetch(int recordsMax, boolean wait) {
        noteOwed();
        asked = recordsMax;
        waits = wait;
        cancelled = false;
        outgoing.getFetchBuilder().setRecordsMax(recordsMax).setWait(wait);
    }

    void stopWaiting() {
        if (asked > 0 && waits && !cancelled) {
            noteOwed();
            cancelled = true;
            outgoing.setCancel(true);
        }
    }

    void acknowledge(QueueAcknowledgement acknowledgement) {
        noteOwed();
        unanswered.merge(acknowledgement, 1, Integer::sum);
        outgoing.addAcknowledgements(acknowledgement);
        if (outgoing.getAcknowledgementsCount() == GatewayLimits.RECORDS_MAX) {
            flush();
        }
    }

    /** Hands back records that the worker cannot take. Their results are not passed on. */
    void giveBack(List<QueueRecord> records) {
        noteOwed();
        returning += records.size();
        records.forEach(record -> outgoing.addAcknowledgementsBuilder()
                .setPartition(record.getPartition())
                .setOffset(record.getOffset())
                .setDeliveryCount(record.getDeliveryCount())
                .setOutcome(QueueOutcome.QUEUE_OUTCOME_RETURN));
        flush();
    }

    /** Whether the result is one that the worker waits for. */
    boolean settles(AcknowledgementResult result) {
        boolean known = unanswered.containsKey(result.getAcknowledgement());
        unanswered.computeIfPresent(result.getAcknowledgement(), (same, count) -> count == 1 ? null : count - 1);
        returning -= known ? 0 : 1;
        return known;
    }

    /** Sends what has been collected as one message, so that the leader stores it with one write. */
    void flush() {
        LeaseRequest request = outgoing.build();
        if (!request.equals(LeaseRequest.getDefaultInstance())) {
            outgoing = LeaseRequest.newBuilder();
            link.send(request);
        }
    }

    private boolean isOwed() {
        return promised() > 0 || !unanswered.isEmpty() || returning > 0 || (asked > 0 && cancelled);
    }

    private void noteOwed() {
        owedSinceMs = isOwed() ? owedSinceMs : loop.clock().monotonicMs();
    }

    /** Ends the lease if its node has stopped answering, which it may do sooner if it is no longer a leader. */
    void check(boolean fenced) {
        if (fenced || (isOwed() && loop.clock().monotonicMs() - owedSinceMs > SILENCE_MS)) {
            link.close();
            onClosed(new Closed(ErrorCode.UNREACHABLE, false, "the leader does not respond"));
        }
    }

    @Override
    public void onMessage(LeaseResponse response) {
        owedSinceMs = loop.clock().monotonicMs();
        if (response.getFetched()) {
            dry = response.getRecordsCount() < asked && response.getSerializedSize() < SMALL_BYTES;
            asked = 0;
            if (response.getRecordsCount() == 0 && response.hasError()) {
                paused = true;
                loop.schedule(PAUSE_MS, () -> {
                    paused = false;
                    owner.onResumed();
                });
            }
        }
        owner.onResponse(this, response);
    }

    @Override
    public void onClosed(Closed cause) {
        if (!closed) {
            closed = true;
            owner.onLost(
                    this,
                    cause,
                    unanswered.entrySet().stream()
                            .flatMap(entry -> Collections.nCopies(entry.getValue(), entry.getKey()).stream())
                            .toList());
        }
    }

    void returnAll() {
        outgoing.setReturnAll(true);
        flush();
    }

    void close() {
        closed = true;
        link.close();
    }
}
