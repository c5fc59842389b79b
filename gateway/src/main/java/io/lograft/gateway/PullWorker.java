package io.lograft.gateway;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.Timer;
import io.lograft.base.TopicId;
import io.lograft.client.core.Failures;
import io.lograft.client.core.queue.Lease;
import io.lograft.client.core.queue.LeasedRecord;
import io.lograft.client.core.queue.QueueMember;
import io.lograft.proto.v1.AcknowledgeResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.PullResponse;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueStart;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The member of a queue that one identity's unary calls share, so that a call need not join and connect. It holds no lock: the leaders store those
 * under their IDs. It leaves when it has been idle for a while. Owned by its loop.
 */
@NullMarked
final class PullWorker implements GatewayStream, QueueMember.Worker {
    private static final long IDLE_MS = 10_000;
    private static final long JOIN_MS = 8_000;

    /** A fetch that keeps failing is repeated within this time. */
    private static final long WAIT_MIN_MS = 500;

    /** After a wait without records, the leaders have this long to confirm that none is due. */
    private static final long CONFIRM_MS = 3_000;

    private static final long CONFIRM_POLL_MS = 20;

    /** The member with its streams. */
    private static final long BYTES = 32 << 10;

    /** For one identity and loop. An idle one makes room for another. */
    private static final int WORKERS_MAX = 64;

    /** A worker that ends waits this long for its leaders. */
    private static final long DRAIN_MS = 3_000;

    record Key(String queue, TopicId topic) {}

    private final Gateway gateway;
    private final LoopGateway here;
    private final Key key;
    private final QueueMember member;
    private final FetchPacing pacing;
    private final Set<PullCall> pulls = new LinkedHashSet<>();

    /** What starts the waits of the calls that came before the member had joined. */
    private final Map<PullCall, Runnable> early = new LinkedHashMap<>();

    private final Set<AcknowledgeCall> acknowledgements = new LinkedHashSet<>();
    private Timer idle = () -> {};
    private Error fetchFailure = Error.getDefaultInstance();
    private long fetchFailedMs = Long.MIN_VALUE;
    private boolean joining;
    private boolean pumpDue;
    private boolean draining;
    private boolean ended;

    private PullWorker(Gateway gateway, LoopGateway here, Key key, QueueStart start, String host) {
        this.gateway = gateway;
        this.here = here;
        this.key = key;
        this.member = here.newWorker(start, host, this);
        this.pacing = new FetchPacing(gateway.responses(), here.loop(), this::pumpSoon);
    }

    /** Throws {@link LograftException} if the node is stopping, or has no memory for another one. */
    static PullWorker open(Gateway gateway, LoopGateway here, Key key, QueueStart start, String host) {
        if (gateway.work().isStopping()) {
            throw stopping();
        }
        if (here.pullWorkers().size() >= WORKERS_MAX) {
            here.pullWorkers().values().stream()
                    .filter(PullWorker::isIdle)
                    .findFirst()
                    .orElseThrow(() -> new LograftException(
                            ErrorCode.THROTTLED,
                            "this caller has calls in progress for " + WORKERS_MAX
                                    + " queues, the most that a connection's thread serves; retry later"))
                    .drain();
        }
        if (!gateway.pullWorkers().tryTake(BYTES)) {
            throw new LograftException(
                    ErrorCode.THROTTLED,
                    "the queues that are pulled from take "
                            + gateway.pullWorkers().bytesInFlight() + " bytes, half of gateway.bytes.max="
                            + gateway.published().bytesMax() + "; retry later");
        }
        gateway.published().take(BYTES);
        gateway.work().begin();
        PullWorker worker = new PullWorker(gateway, here, key, start, host);
        here.pullWorkers().put(key, worker);
        here.opened(worker);
        // This can fail the worker, which must have its first call by then.
        here.loop().execute(() -> worker.member.connectForPulls(key.topic()));
        return worker;
    }

    CompletableFuture<PullResponse> pull(int recordsMax, long waitMs, BooleanSupplier cancelled) {
        if (!joining) {
            joining = true;
            here.loop().execute(() -> member.join(key.topic()));
        }
        PullCall call = new PullCall(gateway, here.loop(), recordsMax, cancelled);
        call.unlessRecordsWithin(
                JOIN_MS,
                () -> call.fail(new LograftException(
                        ErrorCode.TIMED_OUT,
                        "the queue's coordinator has not answered within " + JOIN_MS + " ms; pull again")));
        early.put(call, () -> {
            call.unlessRecordsWithin(
                    Math.max(WAIT_MIN_MS, waitMs),
                    () -> endWait(call, here.loop().clock().monotonicMs()));
            pulls.add(call);
        });
        return track(call.result, () -> {
            early.remove(call);
            pulls.remove(call);
        });
    }

    /** A partition may have records until its leader has said that it has none, so anything else is an error rather than an empty response. */
    private void endWait(PullCall call, long endedMs) {
        long nowMs = here.loop().clock().monotonicMs();
        List<Integer> unconfirmed = IntStream.range(0, Math.max(1, member.partitionCount()))
                .filter(partition -> {
                    Lease lease = member.leaseOf(partition);
                    return lease == null || !lease.confirmNothingDue(endedMs);
                })
                .boxed()
                .toList();
        boolean late = nowMs >= endedMs + CONFIRM_MS;
        if ((late || unconfirmed.isEmpty()) && fetchFailedMs >= nowMs - WAIT_MIN_MS) {
            call.fail(Failures.of(fetchFailure));
        } else if (unconfirmed.isEmpty()) {
            call.finish();
        } else if (late) {
            call.fail(new LograftException(
                    member.leaseOf(unconfirmed.get(0)) == null ? ErrorCode.NO_LEADER : ErrorCode.NOT_READY,
                    "no record has arrived, and no leader of partition " + unconfirmed.get(0) + " has confirmed within "
                            + CONFIRM_MS + " ms that none is due; pull again"));
        } else {
            call.unlessRecordsWithin(CONFIRM_POLL_MS, () -> endWait(call, endedMs));
        }
    }

    CompletableFuture<AcknowledgeResponse> acknowledge(List<QueueAcknowledgement> sent) {
        AcknowledgeCall call = new AcknowledgeCall(member, here.loop(), sent, this::pumpSoon);
        acknowledgements.add(call);
        here.loop().execute(call::attempt);
        return track(call.result, () -> acknowledgements.remove(call));
    }

    private <P> CompletableFuture<P> track(CompletableFuture<P> result, Runnable forget) {
        idle.cancel();
        pumpSoon();
        return result.whenComplete((response, failed) -> here.loop().execute(() -> {
            forget.run();
            if (!ended && !draining && isIdle()) {
                idle.cancel();
                idle = here.loop().schedule(IDLE_MS, this::drain);
            }
            pumpSoon();
        }));
    }

    private boolean isIdle() {
        return early.isEmpty() && pulls.isEmpty() && acknowledgements.isEmpty();
    }

    @Override
    public int onRecords(Lease from, List<LeasedRecord> records) {
        if (from.lockId() == 0) {
            LograftException why = new LograftException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "Pull needs feature level 10, and a leader has a lower one; use Receive, or upgrade all nodes and"
                            + " run: lograft feature upgrade");
            pulls.forEach(call -> call.fail(why));
            return 0;
        }
        int taken = 0;
        for (Iterator<PullCall> calls = pulls.iterator(); calls.hasNext() && taken < records.size(); ) {
            PullCall call = calls.next();
            // A suspect is charged for its worker's crash, so records of other fetches stay away from it.
            if (from.broughtSuspect() && !call.isEmpty()) {
                continue;
            }
            while (taken < records.size() && call.add(records.get(taken), from.lockId())) {
                taken++;
            }
            if (from.broughtSuspect()) {
                call.finish();
            }
        }
        return taken;
    }

    @Override
    public void onFetchFailed(Error why) {
        fetchFailure = why;
        fetchFailedMs = here.loop().clock().monotonicMs();
    }

    /** Its locks do not end with a lease. */
    @Override
    public void onLost(Lease lease) {}

    @Override
    public void onChanged() {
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
        if (member.hasJoined()) {
            early.values().forEach(Runnable::run);
            early.clear();
        }
        pacing.fetch(member.leases(), pulls.stream().mapToLong(PullCall::credit).sum());
        if (draining && member.leases().areQuiet()) {
            onFailed(stopping());
        }
    }

    /** Ends once its fetches have, and their records are returned. Their locks would otherwise expire, and make them suspects. */
    @Override
    public void drain() {
        if (draining || ended) {
            return;
        }
        draining = true;
        here.pullWorkers().remove(key, this);
        idle.cancel();
        idle = here.loop().schedule(DRAIN_MS, () -> onFailed(stopping()));
        early.keySet().forEach(call -> call.fail(stopping()));
        early.clear();
        pulls.forEach(call -> call.fail(stopping()));
        pumpSoon();
    }

    private static LograftException stopping() {
        return new LograftException(ErrorCode.SHUTTING_DOWN, "the node is stopping; send the request to another node");
    }

    @Override
    public void onFailed(LograftException why) {
        if (ended) {
            return;
        }
        ended = true;
        idle.cancel();
        here.pullWorkers().remove(key, this);
        here.ended(this);
        pacing.release();
        gateway.published().release(BYTES);
        gateway.pullWorkers().release(BYTES);
        early.keySet().forEach(call -> call.fail(why));
        pulls.forEach(call -> call.fail(why));
        acknowledgements.forEach(call -> call.fail(why));
        // A lease may be in the middle of a response.
        here.loop().execute(() -> {
            var unused = member.leave();
            gateway.work().end();
        });
    }
}
