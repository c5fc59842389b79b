package io.lograft.dataplane.log.store;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.log.journal.Journal;
import io.lograft.dataplane.log.journal.JournalRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Starts all syncs that a loop's logs asked for in one turn, so that they share a journal group. Owned by the loop. */
@NullMarked
final class DueSyncs {
    private final EventLoop loop;
    private final DiskJournal disk;
    private List<Sync> due = new ArrayList<>();

    /** A log's next sync. */
    interface Sync {
        /** Starts a sync of the log's files, or returns a request for the journal if that is on. */
        @Nullable
        JournalRequest begin(boolean journalOn);
    }

    DueSyncs(EventLoop loop, DiskJournal disk) {
        this.loop = loop;
        this.disk = disk;
    }

    void add(Sync sync) {
        if (due.isEmpty()) {
            loop.execute(this::begin);
        }
        due.add(sync);
    }

    /** Hands the requests over in the task that made them, so a later truncation finds them in the journal's queue. */
    private void begin() {
        List<Sync> syncs = due;
        due = new ArrayList<>();
        Journal journal = disk.journal();
        List<JournalRequest> requests = new ArrayList<>();
        for (Sync sync : syncs) {
            JournalRequest request = sync.begin(journal != null);
            if (request != null) {
                requests.add(request);
            }
        }
        if (journal != null && !requests.isEmpty()) {
            journal.append(requests, loop);
        }
    }
}
