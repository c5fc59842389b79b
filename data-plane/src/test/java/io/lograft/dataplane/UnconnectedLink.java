package io.lograft.dataplane;

import io.lograft.base.ErrorCode;
import io.lograft.base.Link;

/** Always ready, and drops what is sent. */
public final class UnconnectedLink<Q> implements Link<Q> {
    @Override
    public void send(Q message) {}

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void setReading(boolean reading) {}

    @Override
    public void close() {}

    @Override
    public void closeWithError(ErrorCode code, String message) {}
}
