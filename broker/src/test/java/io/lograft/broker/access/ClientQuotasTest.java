package io.lograft.broker.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Peer;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.RequestKind;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.QuotaKey;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.QuotaLimit;
import io.lograft.proto.metadata.v1.QuotaRecord;
import io.lograft.proto.metadata.v1.SecurityRecord;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.QuotaEntity;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClientQuotasTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private ClusterImage image = ClusterImage.EMPTY;
    private final ClientQuotas quotas = new ClientQuotas(() -> image, new SimNode(scheduler, "node").clock());
    private long pauseMs;

    private void limit(QuotaEntity.Builder entity, QuotaKey key, double value) {
        image = image.apply(
                List.of(MetadataRecord.newBuilder()
                        .setSecurity(SecurityRecord.newBuilder()
                                .addQuotas(QuotaRecord.newBuilder()
                                        .setEntity(entity)
                                        .addLimits(QuotaLimit.newBuilder()
                                                .setKey(key.key())
                                                .setValue(value))))
                        .build()),
                image.version() + 1,
                1);
    }

    private Caller caller(String user, String clientId) {
        return new Caller(new Peer("/10.0.0.1:1", user), Listener.DEFAULT, clientId, delayMs -> pauseMs = delayMs);
    }

    private long pauseAfter(String user, String clientId, long bytes) {
        pauseMs = 0;
        assertTrue(quotas.admit(caller(user, clientId), RequestKind.PRODUCE, bytes));
        return pauseMs;
    }

    @Test
    void aCallerThatObeysItsPausesGetsItsRate() {
        limit(QuotaEntity.newBuilder().setUser("alice"), QuotaKey.PRODUCER_BYTE_RATE, 1_000_000);
        long bytes = 0;
        while (scheduler.nowMs() < 100_000) {
            scheduler.runFor(pauseAfter("alice", "", 16_384));
            bytes += 16_384;
        }
        assertEquals(1_000_000, bytes / 100.0, 5_000);
    }

    @Test
    void theMostSpecificEntityDecidesAndADefaultIsNotShared() {
        limit(QuotaEntity.newBuilder().setClientId("app"), QuotaKey.PRODUCER_BYTE_RATE, 500);
        assertEquals(1_750, pauseAfter("alice", "app", 1_000));
        assertEquals(3_750, pauseAfter("bob", "app", 1_000));
        assertEquals(0, pauseAfter("bob", "other", 1_000));

        limit(QuotaEntity.newBuilder().setUser(""), QuotaKey.PRODUCER_BYTE_RATE, 1_000);
        assertEquals(750, pauseAfter("alice", "app", 1_000));
        assertEquals(750, pauseAfter("bob", "app", 1_000));
        assertEquals(1_750, pauseAfter("bob", "other", 1_000));

        limit(QuotaEntity.newBuilder().setUser("bob").setClientId("app"), QuotaKey.PRODUCER_BYTE_RATE, 2_000);
        assertEquals(250, pauseAfter("bob", "app", 1_000));
    }

    @Test
    void aCallerThatIgnoresItsPausesIsRefusedButMayStillLiftTheQuota() {
        limit(QuotaEntity.newBuilder().setUser("alice"), QuotaKey.REQUEST_RATE, 10);

        assertEquals(
                301,
                IntStream.range(0, 1_000)
                        .filter(i -> quotas.admit(caller("alice", "c" + i), RequestKind.DESCRIBE_TOPICS, 0))
                        .count());
        assertTrue(quotas.admit(caller("alice", ""), RequestKind.ALTER_QUOTA, 0));
    }

    @Test
    void inventingClientIdsEndsInOneSharedBucket() {
        limit(QuotaEntity.newBuilder().setClientId(""), QuotaKey.PRODUCER_BYTE_RATE, 1_000);
        IntStream.range(0, 20_000).forEach(i -> assertEquals(750, pauseAfter("alice", "c" + i, 1_000)));

        assertEquals(750, pauseAfter("alice", "one", 1_000));
        assertEquals(1_750, pauseAfter("alice", "two", 1_000));
    }

    @Test
    void forwardedRequestsAreNotCountedAgain() {
        limit(QuotaEntity.newBuilder().setUser("alice"), QuotaKey.CONSUMER_BYTE_RATE, 1_000);
        quotas.onFetched(new Caller(new Peer("", "alice"), Listener.NODE, ""), 1_000_000);

        quotas.onFetched(caller("alice", ""), 1_000);

        assertEquals(750, pauseMs);
    }

    @Test
    void aQuotaMayNameACertificatesSubjectOrKafkasAnonymousUser() {
        limit(QuotaEntity.newBuilder().setUser("intern"), QuotaKey.PRODUCER_BYTE_RATE, 500);
        limit(QuotaEntity.newBuilder().setUser("CN=intern,O=Example"), QuotaKey.PRODUCER_BYTE_RATE, 1_000);
        limit(QuotaEntity.newBuilder().setUser("ANONYMOUS"), QuotaKey.PRODUCER_BYTE_RATE, 2_000);
        Peer intern = new Peer("/10.0.0.1:1", "intern", "", "CN=intern,O=Example");

        assertTrue(quotas.admit(
                new Caller(intern, Listener.DEFAULT, "", delayMs -> pauseMs = delayMs), RequestKind.PRODUCE, 1_000));

        assertEquals(750, pauseMs);
        assertEquals(1_750, pauseAfter("intern", "", 1_000));
        assertEquals(250, pauseAfter(Peer.ANONYMOUS, "", 1_000));
    }

    @Test
    void creatingPartitionsBeyondTheBurstPausesAndThenRefuses() {
        limit(QuotaEntity.newBuilder().setUser("alice"), QuotaKey.CONTROLLER_MUTATION_RATE, 1);
        CreateTopicRequest ten =
                CreateTopicRequest.newBuilder().setName("t").setPartitions(10).build();

        quotas.onCall(caller("alice", ""), ten);
        assertEquals(0, pauseMs);
        quotas.onCall(caller("alice", ""), ten);
        assertEquals(8_750, pauseMs);
        quotas.onCall(caller("alice", ""), ten.toBuilder().setPartitions(20).build());

        assertFalse(quotas.admit(caller("alice", ""), RequestKind.CREATE_TOPIC, 0));
        assertEquals(0, pauseAfter("alice", "", 1_000));
    }
}
