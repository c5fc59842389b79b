package io.lograft.broker.coordinator;

import com.google.protobuf.Message;
import io.lograft.base.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Collects the messages of one turn of a loop. Owned by that loop. */
final class TurnBatch<M extends Message> {
    private static final int BYTES_MAX = 256 << 10;

    private final EventLoop loop;
    private final Consumer<List<M>> sink;
    private List<M> messages = new ArrayList<>();
    private int bytes;
    private boolean closed;

    TurnBatch(EventLoop loop, Consumer<List<M>> sink) {
        this.loop = loop;
        this.sink = sink;
    }

    void add(M message) {
        if (messages.isEmpty()) {
            loop.execute(this::flush);
        }
        messages.add(message);
        bytes += message.getSerializedSize();
        if (bytes >= BYTES_MAX) {
            flush();
        }
    }

    void close() {
        closed = true;
    }

    private void flush() {
        List<M> batch = messages;
        messages = new ArrayList<>();
        bytes = 0;
        if (!closed && !batch.isEmpty()) {
            sink.accept(batch);
        }
    }
}
