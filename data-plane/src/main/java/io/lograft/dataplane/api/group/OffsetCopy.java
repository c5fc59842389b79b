package io.lograft.dataplane.api.group;

import org.jspecify.annotations.NullMarked;

/** How a cluster link stores offsets. */
@NullMarked
public enum OffsetCopy {
    /** Only where the group has no offset, whether or not it reads the topic. */
    RESTORE,
    /** The source's offsets. They replace copied ones, and never lower one that was committed here. Topics that members read are skipped. */
    FOLLOW,
    /** As {@link #FOLLOW}, but a late {@link #FOLLOW} cannot lower them. */
    LAST,
    /** Log ends, to which higher offsets are lowered. All count as copied from then on. */
    LOWER,
    /** The partitions whose offsets the source has deleted. Only those that {@link #FOLLOW} has stored go. */
    DELETE,
    /** As {@link #DELETE}, and also those that a failed promotion has stored. */
    DELETE_LAST
}
