package io.lograft.sql.translate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.sql.engine.PlannerRules;
import io.lograft.sql.format.JsonWriter;
import io.lograft.sql.function.KsqlModule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
import org.apache.flink.table.api.internal.TableResultInternal;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.LogicalType;

/** Flink without a broker. */
final class LocalFlink {
    private LocalFlink() {}

    static TableEnvironmentInternal open() {
        TableEnvironment flink = TableEnvironment.create(EnvironmentSettings.inBatchMode());
        flink.getConfig().set("parallelism.default", "1").set("table.local-time-zone", "UTC");
        PlannerRules.install(flink, true, table -> {});
        flink.loadModule("ksql", new KsqlModule(true));
        return (TableEnvironmentInternal) flink;
    }

    /** Each value of each row, as JSON. */
    static List<List<String>> run(TableEnvironmentInternal flink, String sql) {
        var result = (TableResultInternal) flink.executeSql(sql);
        List<LogicalType> types = result.getResolvedSchema()
                .toSourceRowDataType()
                .getLogicalType()
                .getChildren();
        List<List<String>> rows = new ArrayList<>();
        result.collectInternal()
                .forEachRemaining(row -> rows.add(IntStream.range(0, types.size())
                        .mapToObj(i -> new String(
                                new JsonWriter(types.get(i))
                                        .write(RowData.createFieldGetter(
                                                        types.get(i).copy(true), i)
                                                .getFieldOrNull(row)),
                                UTF_8))
                        .toList()));
        return rows;
    }
}
