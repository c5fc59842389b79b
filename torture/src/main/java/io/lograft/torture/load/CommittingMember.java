package io.lograft.torture.load;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** A group member without automatic commits. Used by one thread. */
@NullMarked
public interface CommittingMember {
    /** Returns whether there were records. */
    boolean poll(Duration limit);

    /** Commits the polled offsets, and waits for the result. */
    void commit();

    void close();
}
