package io.lograft.sql.function;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.flink.table.functions.FunctionDefinition;
import org.apache.flink.table.module.Module;

/** The functions that translated queries call. Stored plans refer to their names and hold their state, so neither may change. */
public final class KsqlModule implements Module {
    /** Of the functions that only the translation may call: some take Flink SQL, or the name of a type, as an argument. */
    public static final String INTERNAL = "LOGRAFT_";

    private static final Map<String, Supplier<FunctionDefinition>> STORED = storedFunctions();
    private static final Map<String, Supplier<FunctionDefinition>> EXACT = exactFunctions();

    private final Map<String, Supplier<FunctionDefinition>> functions;

    /** Unless it is exact, the functions have the state and results that they had in 0.2.0, for the plans that it stored. */
    public KsqlModule(boolean exact) {
        functions = exact ? EXACT : STORED;
    }

    private static Map<String, Supplier<FunctionDefinition>> exactFunctions() {
        Map<String, Supplier<FunctionDefinition>> functions = new HashMap<>(STORED);
        functions.put("HISTOGRAM", () -> new Collect.Retracting(Collect.Kind.HISTOGRAM));
        functions.put(INTERNAL + "COLLECT_LIST", () -> new Collect.Retracting(Collect.Kind.COLLECT_LIST));
        functions.put(INTERNAL + "COLLECT_SET", () -> new Collect(Collect.Kind.COLLECT_SET));
        functions.put(INTERNAL + "CAST", () -> new LibraryFunction("CAST"));
        functions.put(INTERNAL + "INSTR", () -> new LibraryFunction("INSTR"));
        functions.put("GEO_DISTANCE", () -> new GeoDistance(true));
        return Map.copyOf(functions);
    }

    private static Map<String, Supplier<FunctionDefinition>> storedFunctions() {
        Map<String, Supplier<FunctionDefinition>> functions = new HashMap<>();
        functions.put("KSQL_MILLIS", TimeFunctions.Millis::new);
        functions.put("KSQL_FORMAT_TIME", TimeFunctions.Format::new);
        functions.put("KSQL_PARSE_TIME", TimeFunctions.Parse::new);
        functions.put("KSQL_STRUCT", NamedStruct::new);
        functions.put("KSQL_EXPLODE", Explode::new);
        functions.put("KSQL_LATEST", () -> new ByOffset(true));
        functions.put("KSQL_EARLIEST", () -> new ByOffset(false));
        functions.put("KSQL_TOPK", () -> new BoundedList(true, false, false));
        functions.put("KSQL_TOPKDISTINCT", () -> new BoundedList(true, true, false));
        functions.put("HISTOGRAM", Histogram::new);
        functions.put("GEO_DISTANCE", () -> new GeoDistance(false));
        // Only in stored plans: these two leave NULL out.
        functions.put("KSQL_COLLECT_LIST", () -> new BoundedList.Retracting(false));
        functions.put("KSQL_COLLECT_SET", () -> new BoundedList(false, true, false));

        functions.put(INTERNAL + "COLLECT_LIST", () -> new BoundedList.Retracting(true));
        functions.put(INTERNAL + "COLLECT_SET", () -> new BoundedList(false, true, true));
        functions.put(INTERNAL + "LATEST", () -> new ByOffsetList(true));
        functions.put(INTERNAL + "EARLIEST", () -> new ByOffsetList(false));
        functions.put(INTERNAL + "LAMBDA", Lambda::new);
        functions.put(INTERNAL + "CORRELATION", Correlation::new);
        functions.put(INTERNAL + "ZIP", Zip::new);
        functions.put(INTERNAL + "KEEP", Keep::new);
        functions.put(INTERNAL + "NEWEST", Newest::new);
        LibraryFunction.names().forEach(name -> functions.put(INTERNAL + name, () -> new LibraryFunction(name)));
        functions.put(INTERNAL + "CAST", () -> new LibraryFunction("WRAPPING_CAST"));
        functions.put(INTERNAL + "INSTR", () -> new LibraryFunction("UTF16_INSTR"));
        return Map.copyOf(functions);
    }

    @Override
    public Set<String> listFunctions() {
        return Set.of("GEO_DISTANCE", "HISTOGRAM");
    }

    @Override
    public Set<String> listFunctions(boolean includeHiddenFunctions) {
        return includeHiddenFunctions ? functions.keySet() : listFunctions();
    }

    @Override
    public Optional<FunctionDefinition> getFunctionDefinition(String name) {
        return Optional.ofNullable(functions.get(name.toUpperCase(Locale.ROOT))).map(Supplier::get);
    }
}
