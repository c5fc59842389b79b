package io.lograft.sql.function;

import io.lograft.sql.operator.Internals;
import java.lang.invoke.MethodType;
import java.util.regex.Pattern;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.functions.SpecializedFunction;
import org.apache.flink.table.functions.SpecializedFunction.ExpressionEvaluator;
import org.apache.flink.table.runtime.functions.DefaultExpressionEvaluator;
import org.apache.flink.table.runtime.generated.GeneratedFunction;
import org.apache.flink.table.types.DataType;

/** Compiles the body of a lambda. */
final class Evaluators {
    private Evaluators() {}

    /**
     * Flink numbers each evaluator's class on its own, and loads one that a body needs, as ARRAY_MAX does, through the body's class loader.
     * With the same number it would get the body's class instead, so that one is renamed.
     */
    static ExpressionEvaluator create(
            SpecializedFunction.SpecializedContext context, String sql, DataType result, DataTypes.Field[] parameters) {
        ExpressionEvaluator flinks = context.createEvaluator(sql, result, parameters);
        GeneratedFunction<?> generated = (GeneratedFunction<?>) Internals.get(flinks, "generatedClass");
        MethodType signature = (MethodType) Internals.get(flinks, "methodType");
        String name = "LambdaBody" + Integer.toHexString(sql.hashCode());
        String code = generated
                .getCode()
                .replaceAll("(?<=public (?:class )?)" + Pattern.quote(generated.getClassName()) + "\\b", name);
        return new DefaultExpressionEvaluator(
                new GeneratedFunction<>(name, code, generated.getReferences(), context.getConfiguration()),
                signature.returnType(),
                signature.parameterArray(),
                sql);
    }
}
