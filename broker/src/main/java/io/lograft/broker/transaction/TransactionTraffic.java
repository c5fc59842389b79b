package io.lograft.broker.transaction;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.coordinator.Coordinators;
import io.lograft.broker.coordinator.StepTarget;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.partition.InitProducerService;
import io.lograft.dataplane.api.transaction.TransactionLimits;
import io.lograft.dataplane.api.transaction.TransactionPeers;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.internal.v1.TransactionStep;
import io.lograft.proto.v1.InitProducerResponse;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Carries the steps of transactions between nodes, for this node's coordinator and for clients' calls. Thread-safe. */
public final class TransactionTraffic implements TransactionPeers {
    private final MetadataView view;
    private final Coordinators coordinators;
    private final InitProducerService producerIds;

    TransactionTraffic(MetadataView view, Coordinators coordinators, InitProducerService producerIds) {
        this.view = view;
        this.coordinators = coordinators;
        this.producerIds = producerIds;
    }

    @Override
    public void send(TransactionStep step, EventLoop loop, Consumer<TransactionResponse> reply) {
        TransactionResponse refusal = step.hasPartitionMarker() || step.hasGroupMarker() || step.hasOffsets()
                ? null
                : check(StepTarget.of(step).key());
        if (refusal != null) {
            loop.execute(() -> reply.accept(refusal));
            return;
        }
        coordinators.send(step, loop, reply);
    }

    @Override
    public void allocateProducerId(EventLoop loop, Consumer<InitProducerResponse> reply) {
        producerIds.allocate(id -> loop.execute(() -> reply.accept(id)));
    }

    @Override
    public boolean reportStarts() {
        return view.image().level().number() >= FeatureLevel.TRANSACTION_STARTS;
    }

    /** Why the cluster cannot serve this transactional ID; null if it can. */
    @Nullable
    TransactionResponse check(String id) {
        ClusterImage image = view.image();
        if (image.brokers().isEmpty()) {
            return TransactionResponses.refused(ErrorCode.NOT_READY, "the node has no metadata yet; retry");
        }
        if (image.level().number() < FeatureLevel.TRANSACTIONS) {
            return TransactionResponses.refused(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "transactions need feature level " + FeatureLevel.TRANSACTIONS + ", and the cluster is at "
                            + image.level().number() + "; run `lograft feature upgrade`");
        }
        return id.isEmpty() || id.length() > TransactionLimits.ID_CHARACTERS
                ? TransactionResponses.refused(
                        ErrorCode.INVALID_REQUEST,
                        "the transactional id has " + id.length() + " characters; use 1 to "
                                + TransactionLimits.ID_CHARACTERS)
                : null;
    }
}
