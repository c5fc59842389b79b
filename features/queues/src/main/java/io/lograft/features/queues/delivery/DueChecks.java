package io.lograft.features.queues.delivery;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.OffsetQuery;
import io.lograft.dataplane.api.OffsetReply;
import io.lograft.features.queues.window.Window;
import io.lograft.metadata.image.QueueSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The workers that wait to hear that a partition has no record left to deliver. Owned by the partition's loop. */
final class DueChecks {
    private record Check(Attachment worker, long logEndOffset, Consumer<Boolean> then) {}

    private final QueueLeadership led;
    private final Runnable onAdded;
    private final List<Check> waiting = new ArrayList<>(0);

    DueChecks(QueueLeadership led, Runnable onAdded) {
        this.led = led;
        this.onAdded = onAdded;
    }

    /** Reports true once nothing is due up to the present end of the log, and false if that cannot be known. */
    void add(Attachment worker, Consumer<Boolean> then) {
        OffsetQuery end = OffsetQuery.LATEST.withReadCommitted(
                QueueSettings.of(led.node().image(), led.group).readCommitted());
        led.node().dataPlane().listOffset(led.id, led.leaderEpoch, end, new OffsetReply() {
            @Override
            public void onOffset(long offset, long timestampMs, int leaderEpoch) {
                if (led.isOver()) {
                    then.accept(false);
                    return;
                }
                waiting.add(new Check(worker, offset, then));
                onAdded.run();
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint leader) {
                then.accept(false);
            }
        });
    }

    /** The records behind a full window are not due, unless the write in progress lets it park others. */
    void review(Window window, boolean writing) {
        if (waiting.isEmpty()) {
            return;
        }
        boolean full = !writing && window.space(led.node().capacity(window)) == 0;
        for (Check check : List.copyOf(waiting)) {
            if ((full || window.scanOffset() >= check.logEndOffset())
                    && !window.hasDue(check.worker().holder, led.nowMs())) {
                waiting.remove(check);
                check.then().accept(true);
            }
        }
    }

    void forget(Attachment worker) {
        waiting.removeIf(check -> check.worker().equals(worker));
    }

    void close() {
        waiting.forEach(check -> check.then().accept(false));
        waiting.clear();
    }
}
