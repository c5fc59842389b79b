package io.lograft.dataplane.index;

import io.lograft.dataplane.log.Indexing;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.ReplicaLog;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps one replica's message IDs and key index up to date with its log and its topic's settings. Owned by the partition's loop. */
public final class ReplicaIndexes {
    private final ReplicaLog log;
    private final IndexResources resources;
    private final List<Runnable> waiting = new ArrayList<>(0);

    private Indexing settings = Indexing.DEFAULT;
    private boolean leading;
    private boolean closed;

    /** Null until the log has an ID. */
    private @Nullable IdWindow ids;

    private @Nullable KeyIndex keys;

    public ReplicaIndexes(ReplicaLog log, IndexResources resources) {
        this.log = log;
        this.resources = resources;
    }

    public IdWindow ids() {
        if (ids == null) {
            ids = new IdWindow(log, resources, settings.messageIdWindowMs(), this::onProgress);
            ids.setLeading(leading);
        }
        return ids;
    }

    /** Null unless the topic has a key index. */
    public @Nullable KeyIndex keys() {
        return keys;
    }

    public void configure(LogConfig config) {
        if (closed) {
            return;
        }
        settings = config.indexing();
        if (ids != null) {
            ids.setWindow(settings.messageIdWindowMs());
        }
        if (keys != null && !settings.keyIndex()) {
            keys.close(true);
            keys = null;
        } else if (keys == null && settings.keyIndex()) {
            keys = new KeyIndex(log, resources, log.derivedFiles().orElseThrow(), this::onProgress);
            keys.open();
        }
        if (keys != null) {
            keys.setCompacted(config.compact());
        }
        catchUp();
        onProgress();
    }

    public void setLeading(boolean leads) {
        leading = leads;
        if (ids != null) {
            ids.setLeading(leads);
        }
    }

    /** The log may have grown, or may start later. */
    public void catchUp() {
        if (closed) {
            return;
        }
        if (ids != null || log.producers().nextMessageId(0, 0) < log.endOffset()) {
            ids().catchUp();
        }
        if (keys != null) {
            keys.catchUp(0);
        }
    }

    /** Runs the task once, when an index has got further in the background. */
    public void await(Runnable task) {
        waiting.add(task);
    }

    public void stopAwaiting(Runnable task) {
        waiting.remove(task);
    }

    /** The log was truncated or reset, and nothing has been appended since. */
    public void onCut() {
        if (ids != null) {
            ids.onCut();
        }
        if (keys != null) {
            keys.onCut();
        }
    }

    public void close() {
        closed = true;
        if (ids != null) {
            ids.clear();
        }
        if (keys != null) {
            keys.close(false);
            keys = null;
        }
    }

    private void onProgress() {
        List<Runnable> due = List.copyOf(waiting);
        waiting.clear();
        due.forEach(resources.loop::execute);
    }
}
