package io.lograft.cli.group;

import io.lograft.base.TopicPartition;
import io.lograft.base.text.Csv;
import io.lograft.base.text.Line;
import io.lograft.base.text.Quantity;
import io.lograft.base.text.TextFile;
import io.lograft.base.text.Values;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The CSV of {@code --reset-offsets --export} and {@code --from-file}. As in Kafka, rows are {@code topic,partition,offset}
 * for one group and {@code group,topic,partition,offset} for several. A header row may name the columns in any order.
 */
@NullMarked
public final class OffsetsFile {
    private static final List<String> WITH_GROUP = List.of("group", "topic", "partition", "offset");
    private static final List<String> WITHOUT_GROUP = WITH_GROUP.subList(1, WITH_GROUP.size());
    private static final String ANY_GROUP = "";
    private static final int LINE_CHARS_MAX = 10_000;

    private final Map<String, Map<TopicPartition, Long>> byGroup = new LinkedHashMap<>();
    private List<String> columns = List.of();
    private char delimiter;

    private OffsetsFile() {}

    /** Parses the whole file; an error names the line. */
    public static OffsetsFile parse(TextFile file) throws IOException {
        OffsetsFile offsets = new OffsetsFile();
        for (Line line : file.lines()) {
            if (line.text().length() > LINE_CHARS_MAX) {
                throw line.error("is too large for a row of offsets; check the path");
            }
            // Empty rows, comments, and the hint that Excel reads before the header.
            if (!Values.strip(line.text()).matches("[,;|\"\\h]*|#.*|sep=.?")) {
                offsets.add(line);
            }
        }
        if (offsets.byGroup.isEmpty()) {
            throw new IOException(file.name() + ": has no offsets; check that the export succeeded");
        }
        return offsets;
    }

    /** A row for one group. */
    public static String row(TopicPartition partition, long offset) {
        return partition.topic() + "," + partition.partition() + "," + offset;
    }

    /** A row that names its group. */
    public static String row(String group, TopicPartition partition, long offset) {
        return Csv.quote(group) + "," + row(partition, offset);
    }

    /** The groups that the file names; none if it has no group column. */
    public Set<String> groups() {
        return byGroup.containsKey(ANY_GROUP) ? Set.of() : byGroup.keySet();
    }

    /** The group's rows; all rows if the file has no group column. */
    public Map<TopicPartition, Long> of(String group) {
        return byGroup.getOrDefault(group, byGroup.getOrDefault(ANY_GROUP, Map.of()));
    }

    private void add(Line line) throws IOException {
        if (columns.isEmpty()) {
            delimiter = Csv.delimiter(line.text());
        }
        List<String> fields = new ArrayList<>(Csv.fields(line, delimiter));
        List<String> names = fields.stream()
                .map(field -> Values.keyword(field).replaceFirst("^(new|current)[-_ ]", ""))
                .toList();
        if (names.containsAll(WITHOUT_GROUP)) {
            header(line, names);
            return;
        }
        while (fields.size() > columns.size() && fields.get(fields.size() - 1).isEmpty()) {
            fields.remove(fields.size() - 1);
        }
        if (columns.isEmpty()) {
            columns = fields.size() == WITH_GROUP.size() ? WITH_GROUP : WITHOUT_GROUP;
        }
        if (fields.size() != columns.size()) {
            throw line.error(Values.shown(line.text()) + " is not " + String.join(",", columns)
                    + "; correct or remove the line");
        }
        String group = columns.contains("group") ? field(line, fields, "group") : ANY_GROUP;
        TopicPartition partition = new TopicPartition(
                field(line, fields, "topic"), (int) number(line, fields, "partition", 0, Integer.MAX_VALUE));
        long offset = number(line, fields, "offset", Long.MIN_VALUE, Long.MAX_VALUE);
        Long earlier =
                byGroup.computeIfAbsent(group, any -> new LinkedHashMap<>()).put(partition, offset);
        if (earlier != null && earlier != offset) {
            throw line.error(partition + " has two offsets, " + earlier + " and " + offset
                    + "; keep one, or write group,topic,partition,offset for several groups");
        }
    }

    private void header(Line line, List<String> names) throws IOException {
        columns = names.stream()
                .map(name -> name.contains("group") ? "group" : name)
                .toList();
        for (String column : WITH_GROUP) {
            if (columns.indexOf(column) != columns.lastIndexOf(column)) {
                throw line.error("has two columns for the " + column + "; keep one");
            }
        }
    }

    private String field(Line line, List<String> fields, String column) throws IOException {
        String text = fields.get(columns.indexOf(column));
        if (text.isEmpty()) {
            throw line.error("the " + column + " is empty; fill it in");
        }
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw line.error("the " + column + " " + Values.shown(text) + " has a control character; remove it");
        }
        return text;
    }

    private long number(Line line, List<String> fields, String column, long min, long max) throws IOException {
        String text = field(line, fields, column);
        return Quantity.COUNT.tryParse(text.replaceFirst("\\.00?$", "")).stream()
                .filter(number -> number >= min && number <= max)
                .findFirst()
                .orElseThrow(() -> line.error(Values.shown(text) + " is not a valid " + column
                        + "; write a whole number without separators"));
    }
}
