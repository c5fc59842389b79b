package io.lograft.dataplane.index;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.log.keys.RecentKeys;

/** What the indexes of one loop's replicas share, which bounds their memory and their use of the disk. Owned by that loop. */
public final class IndexResources {
    private static final int SHARE_MIN = 16;

    final EventLoop loop;
    final IdPages idPages;

    /** For reads that bring an index up to date. */
    final Turns scans;

    /** For reads that a client waits for. */
    final Turns searches;

    final Turns merges;

    private final int unwrittenKeysMax;
    int keyIndexes;
    long unwrittenKeys;

    public IndexResources(EventLoop loop, IdPages idPages, int unwrittenKeysMax) {
        this.unwrittenKeysMax = unwrittenKeysMax;
        this.loop = loop;
        this.idPages = idPages;
        this.scans = new Turns(loop, 4);
        this.searches = new Turns(loop, 8);
        this.merges = new Turns(loop, 2);
    }

    /** At how many keys in memory an index writes them. */
    int keyShare() {
        return Math.max(SHARE_MIN, Math.min(RecentKeys.USUAL_MAX, unwrittenKeysMax / 2 / Math.max(1, keyIndexes)));
    }

    boolean hasTooManyKeys() {
        return unwrittenKeys >= unwrittenKeysMax;
    }
}
