package io.lograft.client.core.queue;

import io.lograft.proto.QueueDecision;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.LeaseDecisions;
import io.lograft.proto.v1.LeaseRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects acknowledgements for one partition, and joins equal ones about consecutive records into ranges. */
final class Decisions {
    private final LeaseDecisions.Builder message;
    private final List<Consumer<Error>> receivers = new ArrayList<>();
    private LeaseRange.@Nullable Builder last;

    private @Nullable QueueDecision lastDecision;

    Decisions(long id, int partition) {
        this.message = LeaseDecisions.newBuilder().setId(id).setPartition(partition);
    }

    void add(long offset, int deliveryCount, QueueDecision decision, Consumer<Error> then) {
        if (last == null
                || offset < 0
                || offset != last.getOffset() + last.getLength()
                || deliveryCount != last.getDeliveryCount()
                || !decision.equals(lastDecision)) {
            last = decision.addTo(message.addRangesBuilder().setOffset(offset).setDeliveryCount(deliveryCount));
            lastDecision = decision;
        }
        last.setLength(last.getLength() + 1);
        receivers.add(then);
    }

    /** One for each record, in order. A view. */
    List<Consumer<Error>> receivers() {
        return receivers;
    }

    LeaseDecisions message() {
        return message.build();
    }
}
