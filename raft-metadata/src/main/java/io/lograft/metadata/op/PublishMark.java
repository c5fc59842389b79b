package io.lograft.metadata.op;

import io.lograft.base.Decision;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.metadata.v1.DirectoryMarkRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Stores the mark that all data directories of a broker have recorded. Pure. */
@NullMarked
public final class PublishMark {
    private PublishMark() {}

    /** UNKNOWN_BROKER, STALE_BROKER_EPOCH. A mark that was overtaken changes nothing. */
    public static Decision<MetadataRecord, Outcome> decide(ClusterImage image, BrokerRequest broker, long mark) {
        Outcome registered = BrokerChecks.registered(image, broker.brokerId(), broker.brokerEpoch());
        if (!registered.done() || mark <= image.broker(broker.brokerId()).mark()) {
            return Decision.noChange(registered);
        }
        DirectoryMarkRecord.Builder record =
                DirectoryMarkRecord.newBuilder().setBrokerId(broker.brokerId()).setMark(mark);
        return new Decision<>(
                List.of(MetadataRecord.newBuilder().setDirectoryMark(record).build()), Outcome.DONE);
    }
}
