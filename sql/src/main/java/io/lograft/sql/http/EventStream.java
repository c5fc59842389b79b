package io.lograft.sql.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.sql.engine.Results;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Types;
import java.io.Flushable;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/** A response's body: one JSON object per line, and an empty line as a heartbeat. */
final class EventStream implements Results {
    private static final byte[] ROW = "{\"row\":".getBytes(UTF_8);
    private static final byte[] DELETED = "{\"deleted\":".getBytes(UTF_8);
    private static final Duration STALL = Duration.ofSeconds(1);

    private final OutputStream out;
    private final Runnable disconnect;
    private boolean buffered;
    private volatile long writingSinceNs;
    private volatile boolean writing;

    private record ColumnEntry(String name, String type) {}

    /** The client has gone, or has stopped reading. */
    static final class Disconnected extends IOException {
        private static final long serialVersionUID = 1L;

        Disconnected(IOException cause) {
            super(cause);
        }
    }

    EventStream(OutputStream out, Runnable disconnect) {
        this.disconnect = disconnect;
        this.out = out;
    }

    @Override
    public void columns(@Nullable String query, boolean push, RowType type) throws IOException {
        Map<String, @Nullable Object> event = new LinkedHashMap<>();
        event.put(
                "columns",
                type.getFields().stream()
                        .map(field -> new ColumnEntry(field.getName(), Types.shown(field.getType())))
                        .toList());
        event.put("query", query);
        event.put("push", push);
        line(Json.write(event).getBytes(UTF_8));
    }

    @Override
    public void row(byte[] json, boolean deleted) throws IOException {
        line(deleted ? DELETED : ROW, json, new byte[] {'}'});
    }

    @Override
    public void message(String text) throws IOException {
        event("message", text);
    }

    @Override
    public void warning(String text) throws IOException {
        event("warning", text);
    }

    void event(String name, Object value) throws IOException {
        line(Json.write(Map.of(name, value)).getBytes(UTF_8));
    }

    @Override
    public void flush() throws IOException {
        if (!buffered) {
            line();
        }
        buffered = false;
        write(out);
    }

    @Override
    public void abortIfStalled() {
        if (writing && System.nanoTime() - writingSinceNs > STALL.toNanos()) {
            disconnect.run();
        }
    }

    private void line(byte[]... parts) throws IOException {
        buffered = true;
        write(() -> {
            for (byte[] part : parts) {
                out.write(part);
            }
            out.write('\n');
        });
    }

    private void write(Flushable action) throws Disconnected {
        writingSinceNs = System.nanoTime();
        writing = true;
        try {
            action.flush();
        } catch (IOException failure) {
            throw new Disconnected(failure);
        } finally {
            writing = false;
        }
    }
}
