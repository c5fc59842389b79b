package io.lograft.metadata.ratis;

import io.lograft.metadata.log.AppendOutcome;
import io.lograft.metadata.log.BarrierCallback;
import io.lograft.metadata.log.EntryCodec;
import io.lograft.metadata.log.Leadership;
import io.lograft.metadata.log.MetadataLog;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Passes barriers by committing an entry that changes nothing. Only a leader that a majority still follows can do that; Ratis'
 * read requests do not prove it. Barriers that arrive during a commit share the next one. Thread-safe.
 */
@NullMarked
final class CommitBarriers {
    /** No leader has term 0, so the state machine of every release skips this entry. */
    private static final byte[] NO_OP = EntryCodec.encode(0, 0, List.of());

    private final MetadataLog log;
    private final List<BarrierCallback> waiting = new ArrayList<>();
    private boolean committing;

    CommitBarriers(MetadataLog log) {
        this.log = log;
    }

    void pass(BarrierCallback callback) {
        synchronized (waiting) {
            waiting.add(callback);
            if (committing) {
                return;
            }
            committing = true;
        }
        commitNext();
    }

    private void commitNext() {
        List<BarrierCallback> covered;
        synchronized (waiting) {
            covered = List.copyOf(waiting);
            waiting.clear();
            committing = !covered.isEmpty();
        }
        if (covered.isEmpty()) {
            return;
        }
        long term = log.leadership().term();
        log.append(NO_OP, outcome -> {
            Leadership after = log.leadership();
            boolean committed = outcome.kind() == AppendOutcome.Kind.STALE_CONTROLLER;
            covered.forEach(callback -> callback.onBarrier(committed && after.ready() && after.term() == term));
            commitNext();
        });
    }
}
