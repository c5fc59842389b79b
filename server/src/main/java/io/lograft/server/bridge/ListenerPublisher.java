package io.lograft.server.bridge;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.MetadataWatcher;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.internal.v1.PublishListenersRequest;
import java.util.Map;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;

/** Keeps this broker's named listeners in the metadata equal to its options. Owned by the intake loop. */
@NullMarked
public final class ListenerPublisher implements MetadataWatcher, ControlHandler {
    private static final Logger LOG = LogManager.getLogger(ListenerPublisher.class);
    private static final long TIMEOUT_MS = 5_000;

    private final int brokerId;
    private final Map<String, Address> listeners;
    private final ControllerAccess controller;
    private final EventLoop loop;
    private boolean inFlight;
    private boolean warned;

    public ListenerPublisher(
            int brokerId, Map<String, Address> listeners, ControllerAccess controller, EventLoop loop) {
        this.brokerId = brokerId;
        this.listeners = listeners;
        this.controller = controller;
        this.loop = loop;
    }

    @Override
    public void onImage(ImageDelta delta) {
        check(delta.to());
    }

    /** A failed attempt is repeated with the next image; a controller writes one at least every second. */
    public void check(ClusterImage image) {
        BrokerImage own = image.broker(brokerId);
        if (inFlight || own == null || own.listeners().equals(listeners)) {
            return;
        }
        if (image.level().number() >= FeatureLevel.KAFKA_PROTOCOL) {
            PublishListenersRequest.Builder request = PublishListenersRequest.newBuilder();
            listeners.forEach((name, address) -> request.putListeners(name, Messages.address(address)));
            inFlight = true;
            controller.ask(
                    ControlRequest.newBuilder().setPublishListeners(request).build(), TIMEOUT_MS, loop, this);
        } else if (!warned) {
            warned = true;
            LOG.warn(
                    "Clients of the listeners {} are given the default addresses until you run: lograft feature upgrade",
                    listeners.keySet());
        }
    }

    @Override
    public void onReply(ControlResponse reply) {
        inFlight = false;
    }

    @Override
    public void onFailure(ErrorCode code, String message) {
        inFlight = false;
    }
}
