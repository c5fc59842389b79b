package io.lograft.sql.function;

import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.inference.CallContext;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DateType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.TimeType;
import org.apache.flink.table.types.logical.TimestampType;
import org.apache.flink.table.types.logical.VarBinaryType;
import org.apache.flink.table.types.logical.VarCharType;
import org.apache.flink.table.types.logical.utils.LogicalTypeCasts;
import org.apache.flink.table.types.logical.utils.LogicalTypeMerging;
import org.jspecify.annotations.Nullable;

/**
 * A library method as a SQL signature. A type variable stands for the common type of its arguments. A first parameter of the type
 * {@link LogicalType} takes a literal that names the result's type.
 */
record Overload(Method method) {
    private static final Map<Class<?>, LogicalType> SCALARS = Map.of(
            String.class,
            VarCharType.STRING_TYPE,
            byte[].class,
            new VarBinaryType(VarBinaryType.MAX_LENGTH),
            Boolean.class,
            new BooleanType(),
            Integer.class,
            new IntType(),
            Long.class,
            new BigIntType(),
            Double.class,
            new DoubleType(),
            LocalDate.class,
            new DateType(),
            LocalTime.class,
            new TimeType(3),
            LocalDateTime.class,
            new TimestampType(3));

    /** The types of one call. */
    record Match(List<DataType> arguments, DataType result) {}

    boolean isTyped() {
        return method.getParameterTypes()[0] == LogicalType.class;
    }

    Optional<Match> match(CallContext call) {
        List<LogicalType> actual = call.getArgumentDataTypes().stream()
                .map(type -> Types.loose(type.getLogicalType()))
                .toList();
        int count = method.getParameterCount();
        Map<Type, LogicalType> variables = new HashMap<>();
        if ((method.isVarArgs() ? actual.size() < count - 1 : actual.size() != count)
                || !IntStream.range(0, actual.size()).allMatch(i -> accepts(parameter(i), actual.get(i), variables))) {
            return Optional.empty();
        }
        return Optional.of(new Match(
                IntStream.range(0, actual.size())
                        .mapToObj(i -> external(
                                parameter(i) == Object.class ? actual.get(i) : resolve(parameter(i), variables),
                                "argument"))
                        .toList(),
                external(isTyped() ? typeArgument(call) : resolve(method.getGenericReturnType(), variables))));
    }

    static LogicalType typeArgument(CallContext call) {
        return Types.parse(call.getArgumentValue(0, String.class).orElseThrow());
    }

    private Type parameter(int index) {
        int last = method.getParameterCount() - 1;
        Type type = method.isVarArgs() && index >= last
                ? method.getParameterTypes()[last].getComponentType()
                : method.getGenericParameterTypes()[index];
        return type == LogicalType.class ? String.class : type;
    }

    private static boolean accepts(Type parameter, LogicalType actual, Map<Type, LogicalType> variables) {
        if (actual.is(LogicalTypeRoot.NULL) || parameter == Object.class) {
            return true;
        }
        if (parameter instanceof TypeVariable<?> variable) {
            Optional<LogicalType> common =
                    LogicalTypeMerging.findCommonType(List.of(variables.getOrDefault(variable, actual), actual));
            common.ifPresent(type -> variables.put(variable, type));
            return common.isPresent()
                    && (variable.getBounds()[0] != Number.class || actual.is(LogicalTypeFamily.NUMERIC));
        }
        if (parameter instanceof ParameterizedType generic) {
            Type[] parts = generic.getActualTypeArguments();
            return actual.is(generic.getRawType() == List.class ? LogicalTypeRoot.ARRAY : LogicalTypeRoot.MAP)
                    && IntStream.range(0, parts.length)
                            .allMatch(
                                    i -> accepts(parts[i], actual.getChildren().get(i), variables));
        }
        return LogicalTypeCasts.supportsImplicitCast(actual, resolve(parameter, variables));
    }

    private static LogicalType resolve(Type type, Map<Type, LogicalType> variables) {
        if (type instanceof ParameterizedType generic) {
            Type[] parts = generic.getActualTypeArguments();
            return parts.length == 1
                    ? new ArrayType(resolve(parts[0], variables))
                    : new MapType(resolve(parts[0], variables), resolve(parts[1], variables));
        }
        if (type instanceof TypeVariable<?> variable) {
            return variables.getOrDefault(
                    variable, variable.getBounds()[0] == Number.class ? new BigIntType() : VarCharType.STRING_TYPE);
        }
        return Objects.requireNonNull(
                SCALARS.get(MethodType.methodType((Class<?>) type).wrap().returnType()));
    }

    /** With arrays as lists, which unlike Java's arrays need no class for their elements. */
    static DataType external(LogicalType type) {
        return external(type, "");
    }

    /** Flink passes on another function's rows, which have no field names, unless the types differ. A description makes them differ. */
    private static DataType external(LogicalType type, String description) {
        if (type instanceof ArrayType array) {
            return DataTypes.ARRAY(external(array.getElementType(), description))
                    .bridgedTo(List.class);
        }
        if (type instanceof MapType map) {
            return DataTypes.MAP(external(map.getKeyType(), description), external(map.getValueType(), description));
        }
        if (type instanceof RowType row) {
            return DataTypes.ROW(row.getFields().stream()
                    .map(field -> description.isEmpty()
                            ? DataTypes.FIELD(field.getName(), external(field.getType()))
                            : DataTypes.FIELD(field.getName(), external(field.getType(), description), description))
                    .toList());
        }
        // To the planner every time of day has the precision 0, although it keeps the milliseconds.
        return type.is(LogicalTypeRoot.NULL)
                ? DataTypes.STRING()
                : type instanceof TimeType ? DataTypes.TIME() : DataTypes.of(type);
    }

    /** The parameters, for an error. */
    String shown() {
        return IntStream.range(isTyped() ? 1 : 0, method.getParameterCount())
                .mapToObj(i -> shown(parameter(i)))
                .collect(Collectors.joining(", ", "(", method.isVarArgs() ? "...)" : ")"));
    }

    private static String shown(Type type) {
        if (type instanceof ParameterizedType generic) {
            return generic.getRawType() == List.class ? "ARRAY" : "MAP";
        }
        if (type instanceof TypeVariable<?> variable) {
            return variable.getBounds()[0] == Number.class ? "number" : "any";
        }
        return type == Object.class ? "any" : Types.shown(resolve(type, Map.of()));
    }

    /** NULL for arguments that the function is not defined for, because one bad value must not stop a query permanently. */
    @Nullable
    Object invoke(@Nullable Object[] arguments, boolean takesNull) {
        if (!takesNull && Arrays.asList(arguments).contains(null)) {
            return null;
        }
        @Nullable Object[] packed = arguments;
        if (method.isVarArgs()) {
            int last = method.getParameterCount() - 1;
            packed = Arrays.copyOf(arguments, last + 1);
            packed[last] = Arrays.copyOfRange(arguments, last, arguments.length, String[].class);
        }
        try {
            return method.invoke(null, packed);
        } catch (InvocationTargetException failed) {
            if (failed.getCause() instanceof IllegalArgumentException
                    || failed.getCause() instanceof ArithmeticException
                    || failed.getCause() instanceof DateTimeException
                    || failed.getCause() instanceof IndexOutOfBoundsException) {
                return null;
            }
            throw failed.getCause() instanceof SqlError error ? error : new IllegalStateException(failed.getCause());
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
