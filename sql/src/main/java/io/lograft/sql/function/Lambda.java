package io.lograft.sql.function;

import io.lograft.sql.schema.Types;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.functions.FunctionContext;
import org.apache.flink.table.functions.FunctionDefinition;
import org.apache.flink.table.functions.ScalarFunction;
import org.apache.flink.table.functions.SpecializedFunction;
import org.apache.flink.table.functions.UserDefinedFunction;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.inference.ArgumentCount;
import org.apache.flink.table.types.inference.CallContext;
import org.apache.flink.table.types.inference.ConstantArgumentCount;
import org.apache.flink.table.types.inference.InputTypeStrategy;
import org.apache.flink.table.types.inference.Signature;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.util.ExceptionUtils;
import org.jspecify.annotations.Nullable;

/**
 * TRANSFORM, FILTER and REDUCE. The arguments are the literals kind, result type and two bodies, then the collection, then REDUCE's
 * initial state, and then the values that the bodies capture. A body is Flink SQL over {@code p0}, {@code p1} and so on: its own
 * parameters, followed by the captured values. Only TRANSFORM of a map has a second body.
 */
public final class Lambda extends ScalarFunction implements SpecializedFunction {
    private static final long serialVersionUID = 1L;
    private static final int COLLECTION = 4;

    /** Stored plans refer to these names. */
    public enum Kind {
        TRANSFORM,
        FILTER,
        REDUCE
    }

    private final Kind kind;
    private final ExpressionEvaluator[] bodies;
    private transient List<MethodHandle> handles = List.of();

    Lambda() {
        this(Kind.FILTER);
    }

    private Lambda(Kind kind, ExpressionEvaluator... bodies) {
        this.kind = kind;
        this.bodies = bodies;
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        return TypeInference.newBuilder()
                .inputTypeStrategy(new Arguments())
                .outputTypeStrategy(call -> Optional.of(Overload.external(Types.parse(literal(call, 1)))))
                .build();
    }

    private static String literal(CallContext call, int index) {
        return call.getArgumentValue(index, String.class).orElseThrow();
    }

    private static List<DataType> arguments(CallContext call) {
        return call.getArgumentDataTypes().stream()
                .map(type -> Overload.external(Types.loose(type.getLogicalType())))
                .toList();
    }

    @Override
    public UserDefinedFunction specialize(SpecializedContext context) {
        CallContext call = context.getCallContext();
        Kind wanted = Kind.valueOf(literal(call, 0));
        DataType result = Overload.external(Types.parse(literal(call, 1)));
        List<DataType> arguments = arguments(call);
        List<DataType> parameters = new ArrayList<>(arguments.subList(COLLECTION + 1, arguments.size()));
        parameters.addAll(
                wanted == Kind.REDUCE ? 1 : 0, arguments.get(COLLECTION).getChildren());
        DataTypes.Field[] fields = IntStream.range(0, parameters.size())
                .mapToObj(i -> DataTypes.FIELD("p" + i, parameters.get(i)))
                .toArray(DataTypes.Field[]::new);
        List<DataType> results = switch (wanted) {
            case TRANSFORM -> result.getChildren();
            case FILTER -> List.of(DataTypes.BOOLEAN());
            case REDUCE -> List.of(result);
        };
        return new Lambda(
                wanted,
                IntStream.range(0, results.size())
                        .mapToObj(i -> Evaluators.create(context, literal(call, 2 + i), results.get(i), fields))
                        .toArray(ExpressionEvaluator[]::new));
    }

    @Override
    public void open(FunctionContext context) {
        handles = Stream.of(bodies)
                .map(body -> body.open(context))
                .map(handle -> handle.asType(handle.type().generic())
                        .asSpreader(Object[].class, handle.type().parameterCount()))
                .toList();
    }

    public @Nullable Object eval(@Nullable Object... arguments) {
        Object collection = arguments[COLLECTION];
        int first = kind == Kind.REDUCE ? 1 : 0;
        List<@Nullable Object> values =
                new ArrayList<>(Arrays.asList(arguments).subList(COLLECTION + 1, arguments.length));
        values.addAll(first, Collections.nCopies(collection instanceof Map ? 2 : 1, null));
        @Nullable Object[] parameters = values.toArray();
        if (collection == null || (kind == Kind.REDUCE && parameters[0] == null)) {
            return kind == Kind.REDUCE ? parameters[0] : null;
        }
        return LambdaBudget.within(budget -> {
            Object result = collection instanceof Map<?, ?> map
                    ? ofMap(map, parameters, budget)
                    : ofArray((List<?>) collection, parameters, budget);
            return kind == Kind.REDUCE ? parameters[0] : result;
        });
    }

    private List<@Nullable Object> ofArray(List<?> array, @Nullable Object[] parameters, LambdaBudget budget) {
        List<@Nullable Object> result = new ArrayList<>();
        long size = 0;
        for (Object element : array) {
            parameters[kind == Kind.REDUCE ? 1 : 0] = element;
            Object value = apply(0, parameters);
            size = budget.charge(value, kind == Kind.TRANSFORM ? size : 0);
            if (kind == Kind.REDUCE) {
                parameters[0] = value;
            } else if (kind == Kind.TRANSFORM || Objects.equals(value, true)) {
                result.add(kind == Kind.TRANSFORM ? value : element);
            }
        }
        return result;
    }

    /** Null if two entries get the same key. */
    private @Nullable Object ofMap(Map<?, ?> map, @Nullable Object[] parameters, LambdaBudget budget) {
        Map<@Nullable Object, @Nullable Object> result = new LinkedHashMap<>();
        int first = kind == Kind.REDUCE ? 1 : 0;
        long size = 0;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            parameters[first] = entry.getKey();
            parameters[first + 1] = entry.getValue();
            Object value = apply(0, parameters);
            size = budget.charge(value, kind == Kind.TRANSFORM ? size : 0);
            if (kind == Kind.REDUCE) {
                parameters[0] = value;
            } else if (kind == Kind.TRANSFORM) {
                result.put(value, apply(1, parameters));
                size = budget.charge(result.get(value), size);
            } else if (Objects.equals(value, true)) {
                result.put(entry.getKey(), entry.getValue());
            }
        }
        return kind == Kind.TRANSFORM && result.size() < map.size() ? null : result;
    }

    private @Nullable Object apply(int body, @Nullable Object[] parameters) {
        try {
            return handles.get(body).invokeExact(parameters);
        } catch (Throwable failure) {
            ExceptionUtils.rethrow(failure);
            throw new AssertionError(failure);
        }
    }

    /** Planning can hold the catalog's lock, and cannot be cancelled. */
    @Override
    public boolean supportsConstantFolding() {
        return false;
    }

    @Override
    public void close() {
        IntStream.range(0, handles == null ? 0 : handles.size()).forEach(i -> bodies[i].close());
    }

    private static final class Arguments implements InputTypeStrategy {
        @Override
        public ArgumentCount getArgumentCount() {
            return ConstantArgumentCount.from(COLLECTION + 1);
        }

        @Override
        public Optional<List<DataType>> inferInputTypes(CallContext call, boolean throwOnFailure) {
            return Optional.of(arguments(call));
        }

        @Override
        public List<Signature> getExpectedSignatures(FunctionDefinition definition) {
            return List.of();
        }
    }
}
