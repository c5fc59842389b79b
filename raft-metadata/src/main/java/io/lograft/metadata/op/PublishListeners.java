package io.lograft.metadata.op;

import io.lograft.base.Address;
import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.ListenerRecords;
import io.lograft.proto.internal.v1.PublishListenersRequest;
import io.lograft.proto.metadata.v1.BrokerListenersRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Stores a broker's named listeners. Separate from its registration, so that raising the feature level needs no restart. */
@NullMarked
public final class PublishListeners {
    public static final int LISTENERS_MAX = 16;
    public static final int NAME_LENGTH_MAX = 64;

    private PublishListeners() {}

    /** UNKNOWN_BROKER, STALE_BROKER_EPOCH, INVALID_REQUEST. */
    public static Decision<MetadataRecord, Outcome> decide(
            ClusterImage image, BrokerRequest broker, PublishListenersRequest request) {
        Outcome registered = BrokerChecks.registered(image, broker.brokerId(), broker.brokerEpoch());
        if (!registered.done()) {
            return Decision.noChange(registered);
        }
        Map<String, Address> listeners = new TreeMap<>();
        for (var listener : request.getListenersMap().entrySet()) {
            if (listeners.size() == LISTENERS_MAX
                    || listener.getKey().length() > NAME_LENGTH_MAX
                    || !RegisterBroker.valid(listener.getValue())) {
                return Decision.noChange(
                        Outcome.of(
                                ErrorCode.INVALID_REQUEST,
                                "there are too many listeners, or one has an invalid name or address; correct advertised.listeners"));
            }
            listeners.put(
                    listener.getKey(),
                    new Address(
                            listener.getValue().getHost(), listener.getValue().getPort()));
        }
        BrokerListenersRecord.Builder record = BrokerListenersRecord.newBuilder()
                .setBrokerId(broker.brokerId())
                .addAllListeners(ListenerRecords.endpoints(listeners));
        return new Decision<>(
                List.of(MetadataRecord.newBuilder().setBrokerListeners(record).build()), Outcome.DONE);
    }
}
