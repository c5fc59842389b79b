package io.lograft.metadata.op;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.Decision;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.proto.metadata.v1.LinkRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.ProducerIdsRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Hands a block of producer ids to a broker; no id is ever handed out twice. */
public final class AllocateProducerIds {
    /** Ids in a block. */
    public static final int BLOCK = 1000;

    /** Kafka and older releases count from 0, and never get this far. */
    private static final long OWN_RANGES_START = 1L << 40;

    private AllocateProducerIds() {}

    /**
     * @param outcome whether there is a block
     * @param first its first id
     * @param count how many ids it has, consecutive
     */
    public record Reply(Outcome outcome, long first, int count) {}

    /** UNKNOWN_BROKER, STALE_BROKER_EPOCH. */
    public static Decision<MetadataRecord, Reply> decide(ClusterImage image, BrokerRequest request, long nowMs) {
        Outcome registered = BrokerChecks.registered(image, request.brokerId(), request.brokerEpoch());
        if (!registered.done()) {
            return Decision.noChange(new Reply(registered, 0, 0));
        }
        long first = image.nextProducerId();
        List<MetadataRecord> records = new ArrayList<>();
        if (first < OWN_RANGES_START && image.level().number() >= FeatureLevel.LINKS) {
            records.add(LinkChanges.record(LinkRecord.newBuilder().setSharedProducerIds(first)));
            first = ownRange(image.clusterId(), nowMs);
        }
        records.add(MetadataRecord.newBuilder()
                .setProducerIds(ProducerIdsRecord.newBuilder().setNextProducerId(first + BLOCK))
                .build());
        return new Decision<>(records, new Reply(Outcome.DONE, first, BLOCK));
    }

    /** The IDs below this value may have been allocated both here and by another cluster. Constant from the level of links on. */
    public static long sharedIds(ClusterImage image) {
        return image.nextProducerId() < OWN_RANGES_START
                ? image.nextProducerId()
                : image.links().sharedProducerIds();
    }

    /** A producer that is redirected to another cluster keeps its ID. The result is below 2^53, so JavaScript holds it exactly. */
    private static long ownRange(String clusterId, long nowMs) {
        long random =
                UUID.nameUUIDFromBytes((clusterId + nowMs).getBytes(UTF_8)).getLeastSignificantBits() << 12 >>> 12;
        return (OWN_RANGES_START + random) / BLOCK * BLOCK + BLOCK;
    }
}
