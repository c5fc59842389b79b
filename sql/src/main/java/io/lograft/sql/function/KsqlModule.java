package io.lograft.sql.function;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.flink.table.functions.FunctionDefinition;
import org.apache.flink.table.module.Module;

/** The functions that translated queries call. Stored plans refer to their names and hold their state, so neither may change. */
public final class KsqlModule implements Module {
    private static final Map<String, Supplier<FunctionDefinition>> FUNCTIONS = Map.ofEntries(
            Map.entry("KSQL_MILLIS", TimeFunctions.Millis::new),
            Map.entry("KSQL_FORMAT_TIME", TimeFunctions.Format::new),
            Map.entry("KSQL_PARSE_TIME", TimeFunctions.Parse::new),
            Map.entry("KSQL_STRUCT", NamedStruct::new),
            Map.entry("KSQL_EXPLODE", Explode::new),
            Map.entry("KSQL_LATEST", () -> new ByOffset(true)),
            Map.entry("KSQL_EARLIEST", () -> new ByOffset(false)),
            Map.entry("KSQL_COLLECT_LIST", BoundedList.Retracting::new),
            Map.entry("KSQL_COLLECT_SET", () -> new BoundedList(false, true)),
            Map.entry("KSQL_TOPK", () -> new BoundedList(true, false)),
            Map.entry("KSQL_TOPKDISTINCT", () -> new BoundedList(true, true)),
            Map.entry("HISTOGRAM", Histogram::new),
            Map.entry("GEO_DISTANCE", GeoDistance::new));

    @Override
    public Set<String> listFunctions() {
        return Set.of("GEO_DISTANCE", "HISTOGRAM");
    }

    @Override
    public Set<String> listFunctions(boolean includeHiddenFunctions) {
        return includeHiddenFunctions ? FUNCTIONS.keySet() : listFunctions();
    }

    @Override
    public Optional<FunctionDefinition> getFunctionDefinition(String name) {
        return Optional.ofNullable(FUNCTIONS.get(name.toUpperCase(Locale.ROOT))).map(Supplier::get);
    }
}
