package io.lograft.gateway;

import io.lograft.base.EventLoop;
import io.lograft.base.Peer;
import io.lograft.proto.internal.v1.StateReservation;
import io.lograft.proto.v1.Error;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Has the coordinator reserve a producer's state for one request. */
@NullMarked
public interface StateReservations {
    /** Calls back on the loop within a few seconds, with the default error if the request may be written. */
    void reserve(Peer caller, StateReservation reservation, EventLoop loop, Consumer<Error> then);
}
