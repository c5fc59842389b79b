package io.lograft.broker.access;

import com.google.protobuf.Message;
import io.lograft.base.Clock;
import io.lograft.base.Peer;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Throttler;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.QuotaKey;
import io.lograft.proto.metadata.v1.QuotaLimit;
import io.lograft.proto.metadata.v1.QuotaRecord;
import io.lograft.proto.v1.QuotaEntity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the quotas of the node's newest metadata. A request is counted when it is admitted, and its caller then pauses until the
 * debt is paid. Thread-safe.
 */
public final class ClientQuotas implements Quotas {
    /** What a caller may use at once after being idle, as time at its rate. */
    private static final long BURST_NS = 250_000_000;

    /** The same for partitions that are created or deleted. It is Kafka's window. */
    private static final long MUTATION_BURST_MS = 11_000;

    /** A caller that escapes its pauses by opening new connections is refused from this debt on. */
    private static final long REFUSAL_DEBT_NS = 30_000_000_000L;

    private static final long REFUSAL_PAUSE_MS = 1_000;
    private static final double REQUESTS_PER_PERCENT = 100;
    private static final int BUCKETS_MAX = 20_000;

    /** One more than a quota can name. */
    private static final int CLIENT_ID_LENGTH_MAX = 256;

    /** A changed limit starts with a new bucket. Null stands for all users, or all client ids, together. */
    private record Bucket(
            QuotaKey key, @Nullable String user, @Nullable String clientId, double perSecond) {}

    private final Supplier<ClusterImage> images;
    private final Clock clock;
    private final RateBuckets<Bucket> buckets = new RateBuckets<>(BUCKETS_MAX);
    private final LongAdder pausedMs = new LongAdder();

    public ClientQuotas(Supplier<ClusterImage> images, Clock clock) {
        this.images = images;
        this.clock = clock;
    }

    /** The sum of all pauses. */
    public long pausedMs() {
        return pausedMs.sum();
    }

    @Override
    public boolean admit(Caller caller, RequestKind kind, long bytes) {
        // An administrator must be able to lift a quota that is too low.
        List<QuotaRecord> quotas = kind == RequestKind.ALTER_QUOTA ? List.of() : applicable(caller);
        if (quotas.isEmpty()) {
            return true;
        }
        Bucket requests = bucket(quotas, caller, QuotaKey.REQUEST_RATE);
        Bucket data = kind == RequestKind.FETCH || kind == RequestKind.SUBSCRIBE || kind == RequestKind.PULL
                ? bucket(quotas, caller, QuotaKey.CONSUMER_BYTE_RATE)
                : bytes > 0 ? bucket(quotas, caller, QuotaKey.PRODUCER_BYTE_RATE) : null;
        Bucket mutations = kind == RequestKind.CREATE_TOPIC
                        || kind == RequestKind.ADD_PARTITIONS
                        || kind == RequestKind.DELETE_TOPIC
                ? bucket(quotas, caller, QuotaKey.CONTROLLER_MUTATION_RATE)
                : null;
        if (isFarOver(requests) || isFarOver(data) || isFarOver(mutations)) {
            pause(caller, REFUSAL_PAUSE_MS);
            return false;
        }
        pause(caller, Math.max(take(requests, 1), take(data, bytes)));
        return true;
    }

    @Override
    public void onCall(Caller caller, Message request) {
        long partitions = PartitionMutations.of(request, images.get());
        if (partitions > 0) {
            Bucket bucket = bucket(applicable(caller), caller, QuotaKey.CONTROLLER_MUTATION_RATE);
            pause(caller, take(bucket, partitions) - MUTATION_BURST_MS);
        }
    }

    @Override
    public void onFetched(Caller caller, long bytes) {
        pause(caller, take(bucket(applicable(caller), caller, QuotaKey.CONSUMER_BYTE_RATE), bytes));
    }

    @Override
    public int fetchBytesMax(Caller caller) {
        Bucket bucket = bucket(applicable(caller), caller, QuotaKey.CONSUMER_BYTE_RATE);
        return bucket == null ? Integer.MAX_VALUE : (int) Math.max(1, bucket.perSecond() * BURST_NS / 1e9);
    }

    /** In Kafka's order of precedence. What a gateway forwards was counted where it entered. */
    private List<QuotaRecord> applicable(Caller caller) {
        Map<QuotaEntity, QuotaRecord> all = images.get().security().quotas();
        if (all.isEmpty() || caller.listener().equals(Listener.NODE)) {
            return List.of();
        }
        List<QuotaRecord> found = new ArrayList<>(2);
        for (String user : users(caller.peer())) {
            for (String clientId : Arrays.asList(caller.clientId(), "", null)) {
                QuotaEntity.Builder entity = QuotaEntity.newBuilder();
                if (user != null) {
                    entity.setUser(user);
                }
                if (clientId != null) {
                    entity.setClientId(clientId);
                }
                QuotaRecord quota = all.get(entity.build());
                if (quota != null) {
                    found.add(quota);
                }
            }
        }
        return found;
    }

    /** The caller's names, the default user, and null for quotas without a user. Kafka spells the anonymous user in capitals. */
    private static List<@Nullable String> users(Peer peer) {
        String other = peer.principal().equals(Peer.ANONYMOUS) ? "ANONYMOUS" : peer.subject();
        return other.isEmpty()
                ? Arrays.asList(peer.principal(), "", null)
                : Arrays.asList(other, peer.principal(), "", null);
    }

    /** Whose bucket it is: the user that the quota names, or the caller itself under a default. */
    private static String owner(QuotaEntity entity, Peer peer) {
        return !entity.getUser().isEmpty() ? entity.getUser() : peer.principal();
    }

    private @Nullable Bucket bucket(List<QuotaRecord> quotas, Caller caller, QuotaKey key) {
        for (QuotaRecord quota : quotas) {
            double perSecond = key == QuotaKey.REQUEST_RATE
                    ? Math.min(limit(quota, key), REQUESTS_PER_PERCENT * limit(quota, QuotaKey.REQUEST_PERCENTAGE))
                    : limit(quota, key);
            if (Double.isFinite(perSecond)) {
                String clientId = caller.clientId()
                        .substring(0, Math.min(caller.clientId().length(), CLIENT_ID_LENGTH_MAX));
                Bucket own = new Bucket(
                        key,
                        quota.getEntity().hasUser() ? owner(quota.getEntity(), caller.peer()) : null,
                        quota.getEntity().hasClientId() ? clientId : null,
                        perSecond);
                // Callers for which there is no room share one bucket for each limit.
                return buckets.hasSpaceFor(own, clock.monotonicNs()) ? own : new Bucket(key, null, null, perSecond);
            }
        }
        return null;
    }

    private static double limit(QuotaRecord quota, QuotaKey key) {
        for (QuotaLimit limit : quota.getLimitsList()) {
            if (limit.getKey().equals(key.key())) {
                return limit.getValue();
            }
        }
        return Double.POSITIVE_INFINITY;
    }

    private boolean isFarOver(@Nullable Bucket bucket) {
        return bucket != null && buckets.usedNs(bucket, clock.monotonicNs()) > REFUSAL_DEBT_NS;
    }

    /** Returns the pause in ms. */
    private long take(@Nullable Bucket bucket, long amount) {
        return bucket == null
                ? 0
                : (buckets.take(bucket, 1e9 * (double) amount / bucket.perSecond(), clock.monotonicNs()) - BURST_NS)
                        / 1_000_000;
    }

    private void pause(Caller caller, long delayMs) {
        if (delayMs > 0) {
            pausedMs.add(Math.min(Throttler.DELAY_MAX_MS, delayMs));
            caller.throttler().pause(Math.min(Throttler.DELAY_MAX_MS, delayMs));
        }
    }
}
