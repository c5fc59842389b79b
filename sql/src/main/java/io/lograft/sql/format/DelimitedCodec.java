package io.lograft.sql.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Types;
import java.io.IOException;
import java.time.temporal.ValueRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.VarCharType;
import org.jspecify.annotations.Nullable;

/** One row of CSV. Flink's format only splits it, because it rolls impossible dates over, and reads any unknown word as false. */
final class DelimitedCodec implements Codec {
    private static final String BYTE_ORDER_MARK =
            new String(Character.toString(0xFEFF).getBytes(UTF_8), ISO_8859_1);
    private static final Pattern QUOTE_AFTER_BLANKS = Pattern.compile(" {1,100}\"");
    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,18}");
    private static final Pattern SINGLE_DIGIT = Pattern.compile("(?<=-)(?=[0-9](-|$))");

    /** A spreadsheet's numbers for the days of 1970 to 2099. Counted from 1970, they would be days of 2040 to 2170. */
    private static final ValueRange SPREADSHEET_DAYS = ValueRange.of(25_569, 73_050);

    private final RowType type;
    private final String delimiter;
    private final boolean skipsBlanks;
    private final Codec texts;
    private final Codec typed;
    private final boolean epochTimes;
    private final List<String> names;
    private final List<JsonReader> readers;

    /** {@code flink} makes Flink's codec for a type. */
    DelimitedCodec(RowType type, Encoding encoding, Function<RowType, Codec> flink) {
        this.type = type;
        this.delimiter = new String(String.valueOf(encoding.delimiter()).getBytes(UTF_8), ISO_8859_1);
        this.skipsBlanks = encoding.layout().skipsBlanks();
        this.epochTimes = encoding.layout().writesTimesAsNumbers();
        typed = flink.apply(new RowType(type.getFields().stream()
                .map(field -> epochTimes && field.getType().is(LogicalTypeFamily.DATETIME)
                        ? new RowType.RowField(field.getName(), new BigIntType())
                        : field)
                .toList()));
        names = type.getFieldNames().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
        texts = flink.apply(new RowType(type.getFieldNames().stream()
                .map(name -> new RowType.RowField(name, VarCharType.STRING_TYPE))
                .toList()));
        readers = type.getFields().stream()
                .map(field -> new JsonReader(field.getName(), field.getType()))
                .toList();
    }

    @Override
    public @Nullable RowData read(byte[] bytes) throws IOException {
        if (!(texts.read(singleRow(bytes)) instanceof GenericRowData row)) {
            return null;
        }
        requireNoHeader(row);
        for (int i = 0; i < row.getArity(); i++) {
            if (!row.isNullAt(i) && !Types.isString(type.getTypeAt(i))) {
                row.setField(i, value(i, row.getString(i).toString().strip()));
            }
        }
        return row;
    }

    /** Refuses further rows, which Flink's reader would drop, and removes the blanks that belong to a delimiter. */
    private byte[] singleRow(byte[] bytes) {
        // One character per byte, so that malformed UTF-8 stays as it is.
        String row = new String(bytes, ISO_8859_1);
        int start = row.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK.length() : 0;
        StringBuilder kept = new StringBuilder(row.length()).append(row, 0, start);
        boolean fieldStarts = true;
        boolean quotedField = false;
        boolean quoted = false;
        for (int i = start; i < row.length(); i++) {
            char next = row.charAt(i);
            if (!quoted && (next == '\r' || next == '\n')) {
                if (!row.substring(i).isBlank()) {
                    throw new BadRecord("it has several lines; send each row as a record");
                }
                return kept.append(row, i, row.length()).toString().getBytes(ISO_8859_1);
            }
            if (fieldStarts && i > start && next == ' ' && (skipsBlanks || precedesQuote(row, i))) {
                continue;
            }
            kept.append(next);
            // A quote within an unquoted field is data.
            quotedField = fieldStarts ? next == '"' : quotedField;
            quoted ^= quotedField && next == '"';
            fieldStarts = !quoted && row.startsWith(delimiter, i + 1 - delimiter.length());
        }
        return kept.toString().getBytes(ISO_8859_1);
    }

    /** Blanks between a delimiter and a quoted field are outside the field. */
    private boolean precedesQuote(String row, int blank) {
        return !epochTimes
                && !delimiter.equals(" ")
                && QUOTE_AFTER_BLANKS.matcher(row).region(blank, row.length()).lookingAt();
    }

    /** A single text that equals its column's name is more likely data. */
    private void requireNoHeader(GenericRowData row) {
        List<String> found = new ArrayList<>();
        for (int i = 0; i < row.getArity(); i++) {
            found.add(row.isNullAt(i) ? "" : row.getString(i).toString().strip().toLowerCase(Locale.ROOT));
            if (!names.contains(found.get(i))) {
                return;
            }
        }
        if (found.containsAll(names) && (names.size() > 1 || !Types.isString(type.getTypeAt(0)))) {
            throw found.equals(names)
                    ? new BadRecord.Header()
                    : new BadRecord("it is a header row with the order " + String.join(", ", found)
                            + "; declare the columns in that order");
        }
    }

    private @Nullable Object value(int index, String text) {
        LogicalType column = type.getTypeAt(index);
        if (text.isEmpty()) {
            return null;
        }
        if (column.is(LogicalTypeFamily.DATETIME) && WHOLE.matcher(text).matches()) {
            long number = Long.parseLong(text);
            if (!epochTimes
                    && !column.is(LogicalTypeRoot.TIME_WITHOUT_TIME_ZONE)
                    && SPREADSHEET_DAYS.isValidValue(number)) {
                throw new BadRecord(
                        type.getFieldNames().get(index) + " is " + number
                                + ", which may be a spreadsheet's date; use ISO 8601, or declare it with sql.semantics=ksqldb to count from 1970");
            }
            return readers.get(index).read(LongNode.valueOf(number));
        }
        return readers.get(index)
                .read(TextNode.valueOf(
                        column.is(LogicalTypeRoot.DATE)
                                ? SINGLE_DIGIT.matcher(text).replaceAll("0")
                                : text));
    }

    @Override
    public byte @Nullable [] write(RowData row) throws IOException {
        if (!epochTimes) {
            return typed.write(row);
        }
        GenericRowData numbers = new GenericRowData(row.getArity());
        for (int i = 0; i < row.getArity(); i++) {
            Object value = RowData.createFieldGetter(type.getTypeAt(i), i).getFieldOrNull(row);
            numbers.setField(
                    i,
                    value != null && type.getTypeAt(i).is(LogicalTypeFamily.DATETIME)
                            ? (Object) JsonWriter.epoch(value)
                            : value);
        }
        return typed.write(numbers);
    }
}
