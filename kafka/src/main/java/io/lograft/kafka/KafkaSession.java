package io.lograft.kafka;

import io.lograft.base.LinkHandler;
import io.lograft.kafka.wire.Frame;

/** What the transport sees of one connection's front end. Owned by the connection's loop. */
public interface KafkaSession extends LinkHandler<Frame> {
    /** The largest frame that may come next. It is small until the client has logged in. */
    int frameBytesMax();
}
