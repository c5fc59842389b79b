package io.lograft.features.queues.window;

import io.lograft.proto.group.v1.ShareEpoch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The last leader epochs that a window has read. They show where a log that lacks some of them diverges. Not thread-safe. */
public final class ReadEpochs {
    /** They are part of every write of the window. */
    private static final int EPOCHS_MAX = 16;

    private final ArrayDeque<ShareEpoch> epochs = new ArrayDeque<>(2);

    /** Takes over the stored epochs that begin before the window's end. */
    ReadEpochs(List<ShareEpoch> stored, long endOffset) {
        covering(stored).stream()
                .filter(epoch -> epoch.getStartOffset() < endOffset)
                .forEach(epochs::add);
    }

    /** A full list may have lost older epochs. Its oldest one then stands for them too, so that a log without any of the listed ones is read again. */
    public static List<ShareEpoch> covering(List<ShareEpoch> stored) {
        List<ShareEpoch> all = new ArrayList<>(stored);
        if (all.size() >= EPOCHS_MAX) {
            all.set(0, all.get(0).toBuilder().setStartOffset(0).build());
        }
        return all;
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
