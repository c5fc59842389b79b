package io.lograft.sql.function;

import java.lang.reflect.Array;
import java.util.Optional;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.functions.TableFunction;
import org.apache.flink.table.types.CollectionDataType;
import org.apache.flink.table.types.inference.InputTypeStrategies;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/** One row per element of an array. Flink's UNNEST would spread a struct over several columns. */
public final class Explode extends TableFunction<Row> {
    private static final long serialVersionUID = 1L;

    public void eval(@Nullable Object array) {
        for (int i = 0; array != null && i < Array.getLength(array); i++) {
            collect(Row.of(Array.get(array, i)));
        }
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        return TypeInference.newBuilder()
                .inputTypeStrategy(InputTypeStrategies.sequence(InputTypeStrategies.logical(LogicalTypeRoot.ARRAY)))
                .outputTypeStrategy(call -> Optional.of(DataTypes.ROW(DataTypes.FIELD(
                        "element",
                        ((CollectionDataType) call.getArgumentDataTypes().get(0)).getElementDataType()))))
                .build();
    }
}
