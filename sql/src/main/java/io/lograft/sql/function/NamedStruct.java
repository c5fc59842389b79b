package io.lograft.sql.function;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.functions.ScalarFunction;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.inference.CallContext;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.types.Row;

/** {@code STRUCT(a := x, ...)}, called with alternating names and values. Flink's ROW cannot name its fields. */
public final class NamedStruct extends ScalarFunction {
    private static final long serialVersionUID = 1L;

    public Row eval(Object... namesAndValues) {
        return Row.of(IntStream.range(0, namesAndValues.length / 2)
                .mapToObj(i -> namesAndValues[2 * i + 1])
                .toArray());
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        return TypeInference.newBuilder()
                .outputTypeStrategy(call -> Optional.of(type(call)))
                .build();
    }

    private static DataType type(CallContext call) {
        List<DataType> arguments = call.getArgumentDataTypes();
        return DataTypes.ROW(IntStream.range(0, arguments.size() / 2)
                .mapToObj(i -> DataTypes.FIELD(
                        call.getArgumentValue(2 * i, String.class).orElseThrow(),
                        arguments.get(2 * i + 1).nullable()))
                .toList());
    }
}
