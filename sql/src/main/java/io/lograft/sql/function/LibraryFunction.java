package io.lograft.sql.function;

import io.lograft.sql.function.library.ByteStrings;
import io.lograft.sql.function.library.Casts;
import io.lograft.sql.function.library.Containers;
import io.lograft.sql.function.library.Exact;
import io.lograft.sql.function.library.JsonTexts;
import io.lograft.sql.function.library.Masks;
import io.lograft.sql.function.library.Numbers;
import io.lograft.sql.function.library.Strings;
import io.lograft.sql.function.library.TakesNull;
import io.lograft.sql.function.library.Times;
import io.lograft.sql.function.library.Urls;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.flink.table.catalog.DataTypeFactory;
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
import org.apache.flink.table.types.logical.LogicalType;
import org.jspecify.annotations.Nullable;

/** The library's methods of one name, as a Flink function. */
public final class LibraryFunction extends ScalarFunction implements SpecializedFunction {
    private static final long serialVersionUID = 1L;

    private static final Map<String, List<Overload>> OVERLOADS = Stream.of(
                    ByteStrings.class,
                    Casts.class,
                    Containers.class,
                    Exact.class,
                    JsonTexts.class,
                    Masks.class,
                    Numbers.class,
                    Strings.class,
                    Times.class,
                    Urls.class)
            .flatMap(library -> Stream.of(library.getDeclaredMethods()))
            .filter(method -> Modifier.isPublic(method.getModifiers()))
            .sorted(Comparator.comparing(Method::toString))
            .map(Overload::new)
            .collect(Collectors.groupingBy(overload ->
                    overload.method().getName().replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT)));

    private final String name;
    private final int index;
    private final @Nullable LogicalType result;
    private final boolean takesNull;
    private transient @Nullable Overload chosen;

    LibraryFunction(String name) {
        this(name, 0, null);
    }

    private LibraryFunction(String name, int index, @Nullable LogicalType result) {
        this.name = name;
        this.index = index;
        this.result = result;
        takesNull = overloads().get(index).method().isAnnotationPresent(TakesNull.class);
    }

    static Set<String> names() {
        return OVERLOADS.keySet();
    }

    private List<Overload> overloads() {
        return Objects.requireNonNull(OVERLOADS.get(name));
    }

    public @Nullable Object eval(@Nullable Object... arguments) {
        if (chosen == null) {
            chosen = overloads().get(index);
        }
        if (result != null) {
            arguments[0] = result;
        }
        return chosen.invoke(arguments, takesNull);
    }

    @Override
    public UserDefinedFunction specialize(SpecializedContext context) {
        CallContext call = context.getCallContext();
        Overload overload = overloads().stream()
                .filter(candidate -> candidate.match(call).isPresent())
                .findFirst()
                .orElseThrow();
        return new LibraryFunction(
                name, overloads().indexOf(overload), overload.isTyped() ? Overload.typeArgument(call) : null);
    }

    private Optional<Overload.Match> match(CallContext call) {
        return overloads().stream()
                .flatMap(overload -> overload.match(call).stream())
                .findFirst();
    }

    /** As a literal, a time of day would lose its milliseconds. */
    @Override
    public boolean supportsConstantFolding() {
        return !Set.of("CAST", "WRAPPING_CAST", "PARSE_TIME", "PLUS_MILLIS").contains(name);
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        return TypeInference.newBuilder()
                .inputTypeStrategy(new Arguments())
                .outputTypeStrategy(call -> match(call).map(Overload.Match::result))
                .build();
    }

    private final class Arguments implements InputTypeStrategy {
        @Override
        public ArgumentCount getArgumentCount() {
            return ConstantArgumentCount.any();
        }

        @Override
        public Optional<List<DataType>> inferInputTypes(CallContext call, boolean throwOnFailure) {
            Optional<List<DataType>> found = match(call).map(Overload.Match::arguments);
            if (found.isEmpty() && throwOnFailure) {
                throw new SqlError(name + " takes "
                        + overloads().stream().map(Overload::shown).collect(Collectors.joining(" or ")) + ", got "
                        + call.getArgumentDataTypes().stream()
                                .skip(overloads().get(0).isTyped() ? 1 : 0)
                                .map(type -> Types.shown(type.getLogicalType()))
                                .collect(Collectors.joining(", ", "(", ")")));
            }
            return found;
        }

        @Override
        public List<Signature> getExpectedSignatures(FunctionDefinition definition) {
            return List.of();
        }
    }
}
