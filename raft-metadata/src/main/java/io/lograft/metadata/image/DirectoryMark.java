package io.lograft.metadata.image;

import org.jspecify.annotations.NullMarked;

/**
 * A moment in the life of a broker that its data directories have recorded. A directory without it is a replacement or an older copy.
 *
 * @param incarnation the broker's process; empty for {@link #NONE}
 * @param mark grows within the incarnation, from 0
 */
@NullMarked
public record DirectoryMark(String incarnation, long mark) {
    public static final DirectoryMark NONE = new DirectoryMark("", 0);
}
