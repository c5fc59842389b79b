package io.lograft.features.links.copy;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;

/** A reason why copying a partition must not continue until somebody has decided what to do. */
final class Stop extends LograftException {
    private static final long serialVersionUID = 1L;

    Stop(String reason) {
        super(ErrorCode.LINK_REFUSED, reason);
    }

    static Stop diverged(String observed) {
        return new Stop(
                observed
                        + "; delete the copy to mirror the topic again, or keep it with `lograft link promote LINK --force --topics TOPIC`");
    }
}
