package io.lograft.dataplane;

import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import java.util.ArrayList;
import java.util.List;

/** Always ready, and only records what is sent. */
public final class UnconnectedLink<Q> implements Link<Q> {
    public final List<Q> sent = new ArrayList<>();

    @Override
    public void send(Q message) {
        sent.add(message);
    }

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
