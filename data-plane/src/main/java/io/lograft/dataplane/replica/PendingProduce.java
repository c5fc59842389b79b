package io.lograft.dataplane.replica;

import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.proto.internal.v1.Marker;
import java.nio.ByteBuffer;

/** A produce that was checked and is to be appended. The marker is null unless the batch is one. */
record PendingProduce(Acks acks, long deadlineMs, ByteBuffer batch, ProduceReply reply, Marker marker) {
    PendingProduce(Acks acks, long deadlineMs, ByteBuffer batch, ProduceReply reply) {
        this(acks, deadlineMs, batch, reply, null);
    }
}
