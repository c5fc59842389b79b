package io.lograft.sql.format;

import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.lograft.sql.schema.Types;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.VarCharType;
import org.jspecify.annotations.Nullable;

/** One row of CSV. Flink's format only splits it, because it rolls impossible dates over, and reads any unknown word as false. */
final class DelimitedCodec implements Codec {
    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,18}");
    private static final Pattern SINGLE_DIGIT = Pattern.compile("(?<=-)(?=[0-9](-|$))");

    private final RowType type;
    private final Codec texts;
    private final Codec typed;
    private final List<JsonReader> readers;

    /** {@code flink} makes Flink's codec for a type. */
    DelimitedCodec(RowType type, Function<RowType, Codec> flink) {
        this.type = type;
        typed = flink.apply(type);
        texts = flink.apply(new RowType(type.getFieldNames().stream()
                .map(name -> new RowType.RowField(name, VarCharType.STRING_TYPE))
                .toList()));
        readers = type.getFields().stream()
                .map(field -> new JsonReader(field.getName(), field.getType()))
                .toList();
    }

    @Override
    public @Nullable RowData read(byte[] bytes) throws IOException {
        requireOneRow(bytes);
        if (!(texts.read(bytes) instanceof GenericRowData row)) {
            return null;
        }
        for (int i = 0; i < row.getArity(); i++) {
            if (!row.isNullAt(i) && !Types.isString(type.getTypeAt(i))) {
                row.setField(i, value(i, row.getString(i).toString().strip()));
            }
        }
        return row;
    }

    private @Nullable Object value(int index, String text) {
        LogicalType column = type.getTypeAt(index);
        boolean time = column.is(LogicalTypeFamily.DATETIME);
        if (text.isEmpty()) {
            return null;
        }
        try {
            if (time && WHOLE.matcher(text).matches()) {
                return readers.get(index).read(LongNode.valueOf(Long.parseLong(text)));
            }
            return readers.get(index)
                    .read(TextNode.valueOf(
                            column.is(LogicalTypeRoot.DATE)
                                    ? SINGLE_DIGIT.matcher(text).replaceAll("0")
                                    : text));
        } catch (BadRecord misfit) {
            String forms = time
                    ? "; use ISO 8601, or " + (column.is(LogicalTypeRoot.DATE) ? "days" : "milliseconds")
                    : column.is(LogicalTypeRoot.BOOLEAN) ? "; use true or false" : "";
            throw new BadRecord(misfit.getMessage() + forms);
        }
    }

    /** Flink's reader would drop the others. */
    private static void requireOneRow(byte[] bytes) {
        boolean quoted = false;
        boolean ended = false;
        for (byte next : bytes) {
            boolean lineEnd = !quoted && (next == '\r' || next == '\n');
            if (ended && !lineEnd && next != ' ') {
                throw new BadRecord("it has several lines; send each row as a record");
            }
            ended |= lineEnd;
            quoted ^= next == '"';
        }
    }

    @Override
    public byte @Nullable [] write(RowData row) throws IOException {
        return typed.write(row);
    }
}
