package io.lograft.sql.function;

import java.lang.reflect.Array;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.functions.TableFunction;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/** Several EXPLODEs of one query: a row for each position of the longest array. */
public final class Zip extends TableFunction<Row> {
    private static final long serialVersionUID = 1L;

    /** Takes at least two arrays. */
    public void eval(@Nullable Object... arrays) {
        int length = Stream.of(arrays).mapToInt(Zip::length).max().orElse(0);
        for (int i = 0; i < length; i++) {
            Row row = new Row(arrays.length);
            for (int field = 0; field < arrays.length; field++) {
                row.setField(field, i < length(arrays[field]) ? Array.get(arrays[field], i) : null);
            }
            collect(row);
        }
    }

    private static int length(@Nullable Object array) {
        return array == null ? 0 : Array.getLength(array);
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        return TypeInference.newBuilder()
                .outputTypeStrategy(call -> Optional.of(DataTypes.ROW(call.getArgumentDataTypes().stream()
                        .map(array -> DataTypes.of(
                                array.getLogicalType().getChildren().get(0).copy(true)))
                        .toArray(DataType[]::new))))
                .build();
    }
}
