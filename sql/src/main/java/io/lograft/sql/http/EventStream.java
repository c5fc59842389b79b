package io.lograft.sql.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lograft.sql.engine.Results;
import io.lograft.sql.http.exchange.Exchange;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Types;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;
import org.jspecify.annotations.Nullable;

/** A response's body: one JSON object per line, and an empty line as a heartbeat. */
final class EventStream implements Results {
    private static final byte[] ROW = "{\"row\":".getBytes(UTF_8);
    private static final byte[] DELETED = "{\"deleted\":".getBytes(UTF_8);
    private static final byte[] NEWLINE = {'\n'};

    private final Exchange exchange;
    private boolean buffered;
    private boolean utc;

    private record ColumnEntry(
            String name,
            String type,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String zone) {}

    EventStream(Exchange exchange) {
        this.exchange = exchange;
    }

    /** In a session with another zone, some timestamps are in that zone and others in UTC, and their types do not say which. */
    void setUtc(boolean utc) {
        this.utc = utc;
    }

    /** The zone of the timestamps that are written without one. */
    private @Nullable String zone(LogicalType type) {
        return utc && LogicalTypeChecks.hasNested(type, part -> part.is(LogicalTypeRoot.TIMESTAMP_WITHOUT_TIME_ZONE))
                ? "UTC"
                : null;
    }

    @Override
    public void columns(@Nullable String query, boolean push, RowType type) throws IOException {
        Map<String, @Nullable Object> event = new LinkedHashMap<>();
        event.put(
                "columns",
                type.getFields().stream()
                        .map(field ->
                                new ColumnEntry(field.getName(), Types.shown(field.getType()), zone(field.getType())))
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
        exchange.flush();
    }

    @Override
    public void abortIfStalled() {
        exchange.abortIfStalled();
    }

    private void line(byte[]... parts) throws IOException {
        buffered = true;
        exchange.write(parts);
        exchange.write(NEWLINE);
    }
}
