package io.lograft.sql.http.ksqldb;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.sql.engine.Results;
import io.lograft.sql.schema.Json;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/** What one statement of {@code /ksql} has produced. */
final class Output implements Results {
    /** Also of a whole response, which is sent only when its status is known. */
    static final int BYTES_MAX = 4 << 20;

    final List<JsonNode> rows = new ArrayList<>();
    final List<String> messages = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    boolean hasTable;
    private long bytes;

    static SqlError tooLarge() {
        return new SqlError("the response would exceed " + (BYTES_MAX >> 20)
                + " MiB; split the script, or send it to /v1/statements");
    }

    @Override
    public void columns(@Nullable String query, boolean push, RowType type) {
        hasTable = true;
    }

    @Override
    public void row(byte[] json, boolean deleted) throws IOException {
        count(json.length);
        rows.add(Json.MAPPER.readTree(json));
    }

    @Override
    public void message(String text) {
        count(text.length());
        messages.add(text);
    }

    @Override
    public void warning(String text) {
        count(text.length());
        warnings.add(text);
    }

    private void count(int more) {
        bytes += more;
        if (bytes > BYTES_MAX) {
            throw tooLarge();
        }
    }

    @Override
    public void flush() {}
}
