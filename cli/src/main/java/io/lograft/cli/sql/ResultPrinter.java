package io.lograft.cli.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.cli.output.RecordOutput;
import io.lograft.service.command.JsonTrees;
import io.lograft.service.command.Terminal;
import io.lograft.service.sql.SqlClient;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Prints rows to standard output, and everything else to standard error. A table's columns are as wide as their first rows need; a push
 * query's rows appear as they arrive, and widen their columns if they must.
 */
final class ResultPrinter implements SqlClient.Listener {
    private static final int MEASURED_ROWS_MAX = 1_000;
    private static final int MEASURED_CHARS_MAX = 1 << 20;
    private static final int PUSH_WIDTH_MIN = 13;
    private static final int WIDTH_MAX = 80;
    private static final int EXCERPT_MAX = 200;
    private static final String DELETED = "(deleted)";

    private final boolean json;
    private final Terminal terminal = Terminal.standard();
    private final RecordOutput out = RecordOutput.standard();
    private final List<List<String>> pending = new ArrayList<>();
    private List<String> columns = List.of();
    private int[] widths = new int[0];
    private boolean push;
    private long rows;
    private long pendingChars;

    ResultPrinter(boolean json) {
        this.json = json;
    }

    /** The error, the line that it is in, and a mark under its column. */
    static String describe(SqlClient.Failure failure, String script) {
        String line =
                script.lines().skip(Math.max(0, failure.line() - 1)).findFirst().orElse("");
        String text = Terminal.printable(failure.toString());
        if (failure.line() == 0 || line.length() > EXCERPT_MAX) {
            return text;
        }
        return text + "\n  " + Terminal.printable(line.replace('\t', ' ')) + "\n  " + " ".repeat(failure.column() - 1)
                + "^";
    }

    /** Prints nothing more. Thread-safe. */
    void cancel() {
        out.end();
    }

    void error(String text) {
        say("error: " + text);
    }

    /** Also when the reader of a pipe has gone. */
    @Override
    public boolean isCancelled() {
        return out.isClosed();
    }

    @Override
    public void columns(List<SqlClient.Column> described, boolean follows) {
        end();
        columns = described.stream().map(SqlClient.Column::name).toList();
        push = follows;
        widths = IntStream.generate(() -> follows ? PUSH_WIDTH_MIN : 0)
                .limit(columns.size())
                .toArray();
        if (!json) {
            add(described.stream()
                    .map(column -> column.name() + (column.zone().isEmpty() ? "" : " (" + column.zone() + ")"))
                    .map(Terminal::printable)
                    .toList());
        }
    }

    @Override
    public void row(ObjectNode row, boolean deleted) {
        rows++;
        if (json) {
            if (deleted) {
                row.put("$deleted", true);
            }
            print(JsonTrees.compact(row));
        } else {
            List<String> cells = new ArrayList<>(
                    columns.stream().map(column -> cell(row.get(column))).toList());
            if (deleted) {
                cells.add(DELETED);
            }
            add(cells);
        }
        if (rows % MEASURED_ROWS_MAX == 0 || pendingChars > MEASURED_CHARS_MAX) {
            flush();
        }
    }

    private static String cell(JsonNode value) {
        if (value.isNull()) {
            return "NULL";
        }
        return Terminal.printable((value.isValueNode() ? value.asText() : JsonTrees.compact(value)).replace('\n', ' '));
    }

    private void add(List<String> cells) {
        for (int i = 0; i < widths.length; i++) {
            widths[i] = Math.max(widths[i], Math.min(WIDTH_MAX, cells.get(i).length()));
            pendingChars += cells.get(i).length();
        }
        pending.add(cells);
    }

    @Override
    public void message(String text) {
        say(Terminal.printable(text));
    }

    @Override
    public void warning(String text) {
        flush();
        say("warning: " + Terminal.printable(text));
    }

    @Override
    public void pause() {
        if (push || json) {
            flush();
        }
    }

    @Override
    public void end() {
        flush();
        if (!json && !columns.isEmpty() && terminal.isWatched()) {
            say("(" + rows + (rows == 1 ? " row)" : " rows)"));
        }
        columns = List.of();
        rows = 0;
    }

    private void flush() {
        for (List<String> cells : pending) {
            print(IntStream.range(0, cells.size())
                    .mapToObj(i -> i == cells.size() - 1
                            ? cells.get(i)
                            : cells.get(i)
                                    + " "
                                            .repeat(Math.max(
                                                    0, widths[i] - cells.get(i).length())))
                    .collect(Collectors.joining("  ")));
        }
        pending.clear();
        pendingChars = 0;
        out.flush();
        out.checkWritten();
    }

    private void print(String line) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes((line + System.lineSeparator()).getBytes(UTF_8));
        out.write(bytes);
    }

    private void say(String text) {
        if (!isCancelled()) {
            terminal.say(text);
        }
    }
}
