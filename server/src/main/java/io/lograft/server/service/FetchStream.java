package io.lograft.server.service;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.ReadBuffers;
import io.lograft.base.Timer;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.partition.PartitionApi;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.Request;
import io.lograft.proto.v1.FetchData;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.FetchResponse;
import io.lograft.proto.v1.Subscribe;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * One consumer's stream: any number of subscriptions that share the stream's credit in turn. A read gets memory only while the
 * stream has credit, the connection takes more and the stream is within its share of the node's response pool. A consumer without
 * credit therefore holds no records on the node. Owned by the connection's loop.
 */
final class FetchStream implements LinkHandler<FetchRequest> {
    private static final int SUBSCRIPTIONS_MAX = 10_000;
    private static final int RACK_CHARS_MAX = 249;
    private static final long CREDIT_MAX = 1L << 30;
    private static final int RESPONSE_BYTES_MAX = 1 << 20;
    private static final int READ_BYTES_MAX = 512 << 10;
    private static final int READ_BYTES_MIN = 64 << 10;
    private static final long WINDOW_BYTES_MAX = 2 << 20;

    /** The estimated state of a subscription. */
    private static final int SUBSCRIPTION_BYTES = 512;

    private final PartitionApi partitions;
    private final Caller caller;
    private final Link<FetchResponse> link;
    private final EventLoop loop;
    private final NodeMemory memory;
    private final FetchWindow window;

    private final FetchScheduler scheduler;

    /** The memory of the data in {@link #response}. */
    private final List<FetchWindow.Lease> responseLeases = new ArrayList<>();

    private List<ReadBuffers.Loan> responseBuffers = new ArrayList<>();

    private final Map<Integer, FetchPosition> positions = new HashMap<>();
    /** Positions that could read now; each at most once, in turn. */
    private final LinkedHashSet<FetchPosition> turns = new LinkedHashSet<>();

    private PendingResponse response = new PendingResponse();
    private int responseBytes;
    private long credit;

    /** The position that waits for memory, else null. The others wait behind it. */
    private FetchPosition waiting;

    private boolean reading = true;
    private final Quotas quotas;
    private final Timer accessChanges;
    private boolean closed;

    FetchStream(BrokerApi broker, Caller caller, FetchScheduler scheduler, Link<FetchResponse> link, EventLoop loop) {
        this.partitions = broker.partitions();
        this.caller = caller;
        this.link = link;
        this.loop = loop;
        this.memory = broker.memory();
        this.window = new FetchWindow(memory.responses());
        this.scheduler = scheduler;
        this.quotas = broker.quotas();
        this.accessChanges = broker.onAccessChange(loop, this::checkAccess);
        scheduler.onOpened();
    }

    private void checkAccess() {
        List.copyOf(positions.values()).forEach(FetchPosition::checkAccess);
    }

    @Override
    public void onMessage(FetchRequest request) {
        request.getUnsubscribeList().forEach(this::unsubscribe);
        Request admitted = request.getSubscribeCount() == 0 ? null : partitions.admitFetch(caller, loop);
        for (Subscribe subscribe : request.getSubscribeList()) {
            if (!closed) {
                subscribe(subscribe, admitted);
            }
        }
        credit += Integer.toUnsignedLong(request.getCreditBytes());
        if (credit > CREDIT_MAX) {
            end(ErrorCode.INVALID_REQUEST, "the stream's credit is " + credit + " bytes; allowed: " + CREDIT_MAX);
        }
        pump();
    }

    @Override
    public void onReady() {
        pump();
    }

    @Override
    public void onClosed(Closed cause) {
        if (closed) {
            return;
        }
        closed = true;
        scheduler.onClosed(this);
        accessChanges.cancel();
        releaseResponse();
        memory.connections().release((long) SUBSCRIPTION_BYTES * positions.size());
        positions.values().forEach(FetchPosition::close);
        positions.clear();
        turns.clear();
    }

    private void end(ErrorCode code, String message) {
        if (!closed) {
            onClosed(Closed.normally());
            link.closeWithError(code, message);
        }
    }

    private void unsubscribe(int subscriptionId) {
        FetchPosition position = positions.remove(subscriptionId);
        if (position != null) {
            memory.connections().release(SUBSCRIPTION_BYTES);
            if (waiting == position) {
                waiting = null;
            }
            position.close();
            turns.remove(position);
        }
    }

    private void subscribe(Subscribe subscribe, Request admitted) {
        TopicIdPartition id = Messages.partition(subscribe.getTopicId(), subscribe.getPartition());
        if (id == null || subscribe.getOffset() < 0) {
            end(ErrorCode.INVALID_REQUEST, "a subscription needs a topic_id of 16 bytes and an offset of 0 or more");
            return;
        }
        if (subscribe.getClientRack().length() > RACK_CHARS_MAX) {
            end(
                    ErrorCode.INVALID_REQUEST,
                    "client_rack has " + subscribe.getClientRack().length() + " characters; allowed: "
                            + RACK_CHARS_MAX);
            return;
        }
        if (positions.size() == SUBSCRIPTIONS_MAX) {
            end(
                    ErrorCode.INVALID_REQUEST,
                    "the stream has " + SUBSCRIPTIONS_MAX + " subscriptions, the most allowed;"
                            + " open another stream");
            return;
        }
        if (positions.containsKey(subscribe.getSubscriptionId())) {
            end(
                    ErrorCode.INVALID_REQUEST,
                    "subscription_id " + subscribe.getSubscriptionId() + " is in use on the"
                            + " stream; each needs its own");
            return;
        }
        if (!memory.connections().tryTake(SUBSCRIPTION_BYTES)) {
            end(ErrorCode.THROTTLED, memory.connectionsFull());
            return;
        }
        FetchPosition position = new FetchPosition(this, partitions, admitted, subscribe, id);
        positions.put(subscribe.getSubscriptionId(), position);
        turns.add(position);
    }

    EventLoop loop() {
        return loop;
    }

    boolean hasCredit() {
        return credit > 0;
    }

    ReadBuffers.Loan newBuffer() {
        return (link.takesSerialized() ? memory.directReads() : memory.heapReads()).newLoan();
    }

    /** A read brought data, or the end of its subscription. The lease and the buffer now belong to the stream. */
    void onRead(FetchPosition position, PendingResponse.Read read, FetchWindow.Lease lease, ReadBuffers.Loan buffer) {
        FetchData data = read.data();
        int bytes = read.batchBytes();
        if (responseBytes > 0 && responseBytes + bytes > RESPONSE_BYTES_MAX) {
            flush();
        }
        response.add(read);
        responseLeases.add(lease);
        responseBuffers.add(buffer);
        responseBytes += bytes > 0 ? bytes : Math.max(1, data.getSerializedSize());
        credit -= bytes;
        resizeWindow();
        position.fetch().transferred(bytes);
        partitions.racks().onSent(position.rack(), bytes);
        if (data.hasError()) {
            unsubscribe(position.subscriptionId());
            position.fetch().answered(Messages.code(data.getError()));
        } else {
            turns.add(position);
        }
        schedulePump();
    }

    /** The subscription ends without a read. */
    void onEnded(FetchPosition position, FetchData error) {
        onRead(position, new PendingResponse.Read(error, List.of(), 0), window.newLease(), newBuffer());
    }

    /** A read brought nothing, and must be repeated when there is memory and credit. */
    void onDeferred(FetchPosition position) {
        turns.add(position);
        schedulePump();
    }

    void schedulePump() {
        if (closed) {
            return;
        }
        resizeWindow();
        if (responseBytes > 0) {
            scheduler.enqueueSend(this);
        } else if (canRead()) {
            scheduler.enqueueRead(this);
        }
    }

    /** The stream's turn to send what was read. */
    void send() {
        flush();
        pump();
    }

    /** An equal part of half the pool, so that consumers that stop reading cannot fill it. */
    private long shareBytes() {
        long share = memory.responses().limitBytes() / 2 / Math.max(1, scheduler.openStreams());
        share = Math.min(share, quotas.fetchBytesMax(caller));
        return Math.max(READ_BYTES_MIN, Math.min(WINDOW_BYTES_MAX, share));
    }

    private void resizeWindow() {
        window.resize(link.isReady() ? Math.min(credit, shareBytes()) : 0);
    }

    private boolean canRead() {
        return !closed && waiting == null && !turns.isEmpty() && window.hasSpace();
    }

    /** Asks for a turn to read more. */
    private void pump() {
        resizeWindow();
        gateReading();
        if (canRead()) {
            scheduler.enqueueRead(this);
        }
    }

    /** The stream's turn to read: starts one window's worth of reads at most. */
    void startReads() {
        while (canRead()) {
            FetchPosition next = nextTurn();
            if (next.prepare(window, () -> loop.execute(() -> onReserved(next)))) {
                read(next);
            } else {
                waiting = next;
            }
        }
    }

    private void onReserved(FetchPosition position) {
        if (!closed && waiting == position) {
            waiting = null;
            read(position);
            pump();
        }
    }

    private void read(FetchPosition position) {
        position.read((int) Math.max(READ_BYTES_MIN, Math.min(shareBytes(), READ_BYTES_MAX / positions.size())));
    }

    private FetchPosition nextTurn() {
        Iterator<FetchPosition> first = turns.iterator();
        FetchPosition position = first.next();
        first.remove();
        return position;
    }

    private void flush() {
        if (!closed && responseBytes > 0) {
            // The transport charges the queued bytes to the same pool.
            if (link.takesSerialized()) {
                link.sendSerialized(response.serialized());
            } else {
                link.send(response.message());
            }
            releaseResponse();
        }
    }

    private void releaseResponse() {
        response = new PendingResponse();
        responseBytes = 0;
        responseLeases.forEach(FetchWindow.Lease::close);
        responseLeases.clear();
        List<ReadBuffers.Loan> used = responseBuffers;
        responseBuffers = new ArrayList<>();
        link.afterSent(() -> used.forEach(ReadBuffers.Loan::release));
    }

    /** A client that takes nothing is not listened to either. */
    private void gateReading() {
        if (!closed && link.isReady() != reading) {
            reading = !reading;
            link.setReading(reading);
        }
    }
}
