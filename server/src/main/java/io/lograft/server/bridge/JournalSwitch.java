package io.lograft.server.bridge;

import io.lograft.broker.metadata.MetadataWatcher;
import io.lograft.dataplane.log.LogStore;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.ImageDelta;
import org.jspecify.annotations.NullMarked;

/** Enables the logs' journal and other newer files once the feature level allows it. Owned by the intake loop. */
@NullMarked
public final class JournalSwitch implements MetadataWatcher {
    private final LogStore logs;
    private final int fileBytes;
    private boolean enabled;
    private boolean copying;
    private boolean storingEvicted;

    public JournalSwitch(LogStore logs, int fileBytes) {
        this.logs = logs;
        this.fileBytes = fileBytes;
    }

    public void begin(ClusterImage image) {
        if (!storingEvicted && image.level().number() >= FeatureLevel.EVICTED_FILES) {
            storingEvicted = true;
            logs.enableEvictedFiles();
        }
        if (!copying && image.level().number() >= FeatureLevel.JOURNAL_COPY) {
            copying = true;
            logs.enableJournalCopy();
        }
        if (!enabled && image.level().number() >= FeatureLevel.JOURNAL) {
            enabled = true;
            logs.enableJournal(fileBytes);
        }
    }

    @Override
    public void onImage(ImageDelta delta) {
        begin(delta.to());
    }
}
