package io.lograft.dataplane.log.scrub;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.log.segment.LogFiles;
import io.lograft.dataplane.log.segment.Segment;

/**
 * A sealed segment that is to be read again.
 *
 * @param generation of the log when the task was made
 * @param layout of the log when the task was made
 */
public record ScrubTask(LogFiles files, EventLoop loop, Owner owner, Segment segment, int generation, int layout) {
    /** The log; called on its loop. */
    public interface Owner {
        /**
         * The segment was read.
         *
         * @param damage file, position and reason; null if all is as it was written, or the file went away meanwhile
         */
        void onScrubbed(ScrubTask task, String damage);
    }
}
