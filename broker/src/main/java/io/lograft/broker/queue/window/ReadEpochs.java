package io.lograft.broker.queue.window;

import io.lograft.proto.group.v1.ShareEpoch;
import java.util.ArrayDeque;
import java.util.List;

/** The last leader epochs that a window has read. They show where a log that lacks some of them diverges. Not thread-safe. */
final class ReadEpochs {
    /** They are part of every write of the window. */
    private static final int EPOCHS_MAX = 16;

    private final ArrayDeque<ShareEpoch> epochs = new ArrayDeque<>(2);

    /** Takes over the stored epochs that begin before the window's end. */
    ReadEpochs(List<ShareEpoch> stored, long endOffset) {
        stored.stream().filter(epoch -> epoch.getStartOffset() < endOffset).forEach(epochs::add);
    }

    void onBatch(int leaderEpoch, long baseOffset) {
        if (leaderEpoch < 0
                || (!epochs.isEmpty() && leaderEpoch <= epochs.getLast().getLeaderEpoch())) {
            return;
        }
        if (epochs.size() == EPOCHS_MAX) {
            epochs.removeFirst();
        }
        epochs.add(ShareEpoch.newBuilder()
                .setLeaderEpoch(leaderEpoch)
                .setStartOffset(baseOffset)
                .build());
    }

    Iterable<ShareEpoch> all() {
        return epochs;
    }
}
