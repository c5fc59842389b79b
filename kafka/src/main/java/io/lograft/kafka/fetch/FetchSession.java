package io.lograft.kafka.fetch;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.kafka.request.ClientConnection;
import io.lograft.kafka.request.ConnectionState;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.Route;
import io.lograft.kafka.request.TopicRef;
import io.lograft.kafka.wire.KafkaApi;
import io.lograft.metadata.image.AclTable;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that one connection fetches. Their reads stay parked between requests, so idle partitions cost a request nothing in
 * the data plane, with or without an incremental session (KIP-227). A session ends with its connection. Owned by the connection's loop.
 */
public final class FetchSession implements ConnectionState {
    private static final int FIRST_TOPIC_ID_VERSION = 13;
    private static final int NEW_SESSION = 0;
    private static final int NO_SESSION = -1;
    private static final long RESPONSE_BYTES_MIN = 64 << 10;
    private static final long RESPONSE_BYTES_MAX = 8 << 20;

    private final NodeMemory memory;
    private final MemoryWait memoryWait;
    private final Redirects redirects;
    private final Map<SessionPartition.Key, SessionPartition> partitions = new LinkedHashMap<>();

    /** The partitions without a read. One that has returned records goes to the end, so that none starves. */
    private final Set<SessionPartition> unread = new LinkedHashSet<>();

    /** The partitions whose bounds have moved while their reads stayed parked. */
    private final Set<SessionPartition> idleChanged = new LinkedHashSet<>();

    private @Nullable FetchCall call;
    private long turns;
    private int id;
    private int lastId;
    private int nextEpoch;
    private boolean byId;
    private boolean readCommitted;
    private AclTable acls = AclTable.EMPTY;

    private FetchSession(ClientConnection connection) {
        this.memory = connection.broker().memory();
        this.memoryWait = new MemoryWait(memory.responses(), connection.loop());
        this.redirects = new Redirects(memory.connections());
        memory.fetchers().incrementAndGet();
    }

    public static Route<FetchRequestData> route() {
        return new Route<>(
                KafkaApi.FETCH,
                FetchRequestData::new,
                (message, request) -> request.connection()
                        .state(FetchSession.class, FetchSession::new)
                        .handle(message, request));
    }

    private CompletableFuture<FetchResponseData> handle(FetchRequestData message, KafkaRequest request) {
        boolean full = message.sessionEpoch() == NEW_SESSION || message.sessionEpoch() == NO_SESSION;
        boolean usesIds = request.version() >= FIRST_TOPIC_ID_VERSION;
        Errors error = full ? Errors.NONE : checkIncremental(message, usesIds);
        if (error != Errors.NONE) {
            return CompletableFuture.completedFuture(new FetchResponseData().setErrorCode(request.error(error)));
        }
        byId = usesIds;
        // A parked read was authorized when it started, so after a change of ACLs all start again.
        AclTable current = request.image().security().acls();
        if (readCommitted != (message.isolationLevel() != 0) || !current.isSameVersion(acls)) {
            readCommitted = message.isolationLevel() != 0;
            acls = current;
            partitions.values().forEach(this::rewind);
        }
        Set<SessionPartition> listed = update(message, full);
        if (partitions.isEmpty() || message.sessionEpoch() == NO_SESSION) {
            id = 0;
        } else if (full) {
            lastId = next(lastId);
            id = lastId;
        }
        nextEpoch = next(message.sessionEpoch());
        FetchResult result = new FetchResult(request, readCommitted, id, full ? listed : null);
        // An equal part of half the pool, so that consumers that stop reading cannot fill it.
        long share = memory.responses().limitBytes()
                / 2
                / Math.max(1, memory.fetchers().get());
        int bytesMax = (int) Math.max(RESPONSE_BYTES_MIN, Math.min(RESPONSE_BYTES_MAX, share));
        FetchCall started = new FetchCall(this, request, message, bytesMax, result);
        call = started;
        request.whenFinished(() -> {
            call = null;
            started.close();
        });
        request.loop().execute(started::advance);
        return started.response();
    }

    private static int next(int number) {
        return number == Integer.MAX_VALUE ? 1 : number + 1;
    }

    private Errors checkIncremental(FetchRequestData message, boolean usesIds) {
        if (id == 0 || message.sessionId() != id) {
            return Errors.FETCH_SESSION_ID_NOT_FOUND;
        }
        if (message.sessionEpoch() != nextEpoch) {
            return Errors.INVALID_FETCH_SESSION_EPOCH;
        }
        return usesIds == byId ? Errors.NONE : Errors.FETCH_SESSION_TOPIC_ID_ERROR;
    }

    /** Returns the partitions that the request lists, in its order. */
    private Set<SessionPartition> update(FetchRequestData message, boolean full) {
        Set<SessionPartition> listed = new LinkedHashSet<>();
        for (var topic : message.topics()) {
            TopicRef name = new TopicRef(topic.topic(), topic.topicId(), byId);
            topic.partitions()
                    .forEach(wanted -> listed.add(put(new SessionPartition.Key(name, wanted.partition()), wanted)));
        }
        if (full) {
            partitions.values().stream()
                    .filter(partition -> !listed.contains(partition))
                    .toList()
                    .forEach(partition -> remove(partition.key));
            return listed;
        }
        for (var topic : message.forgottenTopicsData()) {
            TopicRef name = new TopicRef(topic.topic(), topic.topicId(), byId);
            topic.partitions().forEach(index -> remove(new SessionPartition.Key(name, index)));
        }
        return listed;
    }

    private SessionPartition put(SessionPartition.Key key, FetchPartition wanted) {
        wanted.unknownTaggedFields().clear(); // They would be kept without being charged.
        SessionPartition partition = partitions.get(key);
        if (partition == null) {
            if (!memory.connections().tryTake(key.bytes())) {
                throw new LograftException(ErrorCode.THROTTLED, memory.connectionsFull());
            }
            partition = new SessionPartition(key, wanted);
            partitions.put(key, partition);
            rewind(partition);
        } else if (!partition.wanted.equals(wanted)) {
            partition.wanted = wanted;
            rewind(partition);
        }
        return partition;
    }

    private void remove(SessionPartition.Key key) {
        SessionPartition partition = partitions.remove(key);
        if (partition != null) {
            partition.reset();
            unread.remove(partition);
            idleChanged.remove(partition);
            memory.connections().release(key.bytes());
        }
    }

    MemoryWait memoryWait() {
        return memoryWait;
    }

    Redirects redirects() {
        return redirects;
    }

    boolean isEmpty() {
        return partitions.isEmpty();
    }

    Set<SessionPartition> unread() {
        return unread;
    }

    /** The partition's next read starts at the client's offset, after the reads of the others. */
    void rewind(SessionPartition partition) {
        partition.turn = ++turns;
        partition.reset();
        unread.remove(partition);
        unread.add(partition);
    }

    /** Puts first the partitions that have waited longest. */
    void orderUnread() {
        List<SessionPartition> ordered = unread.stream()
                .sorted(Comparator.comparingLong(partition -> partition.turn))
                .toList();
        unread.clear();
        unread.addAll(ordered);
    }

    /** Records have arrived for the partition's parked read. */
    void wake(SessionPartition partition) {
        unread.add(partition);
        if (call != null) {
            call.scheduleAdvance();
        }
    }

    /** The next response must list these, although it reads nothing from them. As in Kafka, they do not end a wait. */
    Set<SessionPartition> idleChanged() {
        return idleChanged;
    }

    @Override
    public void close() {
        List.copyOf(partitions.keySet()).forEach(this::remove);
        memoryWait.cancel();
        redirects.close();
        memory.fetchers().decrementAndGet();
    }
}
