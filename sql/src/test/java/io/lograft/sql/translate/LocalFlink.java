package io.lograft.sql.translate;

import io.lograft.sql.engine.PlannerRules;
import io.lograft.sql.function.KsqlModule;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;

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
}
