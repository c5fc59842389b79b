package io.lograft.server.bridge;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.MetadataWatcher;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.op.HeapLimits;
import io.lograft.metadata.op.PublishOptions;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.proto.batch.BatchSizes;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.internal.v1.PublishOptionsRequest;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;

/** Keeps the metadata up to date with this broker's cluster settings and heap limits, and logs what is not in force. Owned by the intake loop. */
@NullMarked
public final class OptionPublisher implements MetadataWatcher, ControlHandler {
    private static final Logger LOG = LogManager.getLogger(OptionPublisher.class);
    private static final long TIMEOUT_MS = 5_000;

    private final int brokerId;
    private final PublishOptionsRequest options;
    private final ControllerAccess controller;
    private final EventLoop loop;
    private List<String> warnings = List.of();
    private boolean upgraded;
    private boolean inFlight;
    private boolean settled;

    public OptionPublisher(int brokerId, PublishOptionsRequest options, ControllerAccess controller, EventLoop loop) {
        this.brokerId = brokerId;
        this.options = options;
        this.controller = controller;
        this.loop = loop;
    }

    @Override
    public void onImage(ImageDelta delta) {
        ClusterImage from = delta.from();
        ClusterImage to = delta.to();
        if (!settled
                || !delta.changedBrokers().isEmpty()
                || !from.clusterConfigs().equals(to.clusterConfigs())
                || to.brokers().stream()
                        .anyMatch(broker -> !from.brokerConfigs(broker.id()).equals(to.brokerConfigs(broker.id())))) {
            check(to);
        }
    }

    /** A failed attempt is repeated with the next image; a controller writes one at least every second. */
    public void check(ClusterImage image) {
        settled = false;
        if (inFlight || image.broker(brokerId) == null) {
            return;
        }
        if (image.level().number() < FeatureLevel.KAFKA_SETTINGS) {
            upgraded = true;
            warn(
                    options.getSettingsCount() == 0
                            ? List.of()
                            : List.of("The options "
                                    + new TreeSet<>(options.getSettingsMap().keySet())
                                    + " have no effect until you run: lograft feature upgrade"));
        } else if (!PublishOptions.records(image, brokerId, options).isEmpty()) {
            inFlight = true;
            controller.ask(
                    ControlRequest.newBuilder()
                            .setPublishOptions(options.toBuilder().setUpgraded(upgraded))
                            .build(),
                    TIMEOUT_MS,
                    loop,
                    this);
        } else {
            upgraded = false;
            settled = true;
            warn(Stream.concat(PublishOptions.withoutEffect(image, brokerId).stream(), beyondHeap(image))
                    .toList());
        }
    }

    /** A topic may have got its limit before this broker joined, or while it had a larger heap. */
    private Stream<String> beyondHeap(ClusterImage image) {
        long allowed = options.getHeapLimitsOrDefault(HeapLimits.BATCH_BYTES, Long.MAX_VALUE);
        String key = "max.message.bytes";
        return image.topics().stream()
                .filter(topic -> Long.parseLong(topic.configs().getOrDefault(key, "0")) > allowed)
                .limit(1)
                .map(topic -> "Topic '" + topic.name() + "': "
                        + BatchSizes.tooLargeForHeap(
                                key, Long.parseLong(topic.configs().getOrDefault(key, "0")), "this node", allowed)
                        + ".");
    }

    private void warn(List<String> current) {
        current.stream().filter(warning -> !warnings.contains(warning)).forEach(LOG::warn);
        warnings = current;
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
