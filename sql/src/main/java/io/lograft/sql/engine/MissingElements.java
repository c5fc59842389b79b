package io.lograft.sql.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.type.SqlTypeUtil;

/**
 * Makes an element that an array or a map lacks NULL. If the elements cannot be NULL, as those of {@code ARRAY[1, 2]}, Flink gives a
 * placeholder such as -1 or an empty string instead.
 */
final class MissingElements {
    private MissingElements() {}

    /** Takes a call whose first operand is the array or the map. */
    static RexNode asNull(RexBuilder builder, RexCall access) {
        List<RexNode> operands = new ArrayList<>(access.getOperands());
        RelDataType whole = operands.get(0).getType();
        RelDataType element = SqlTypeUtil.isArray(whole) ? whole.getComponentType() : whole.getValueType();
        if (element == null || element.isNullable()) {
            return access;
        }
        RelDataTypeFactory types = builder.getTypeFactory();
        RelDataType nullable = types.createTypeWithNullability(element, true);
        RelDataType wider = SqlTypeUtil.isArray(whole)
                ? types.createArrayType(nullable, -1)
                : types.createMapType(Objects.requireNonNull(whole.getKeyType()), nullable);
        operands.set(
                0,
                builder.makeAbstractCast(
                        types.createTypeWithNullability(wider, whole.isNullable()), operands.get(0), false));
        return access.clone(access.getType(), operands);
    }
}
