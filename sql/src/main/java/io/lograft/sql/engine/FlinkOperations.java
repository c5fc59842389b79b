package io.lograft.sql.engine;

import org.apache.flink.table.operations.DescribeCatalogOperation;
import org.apache.flink.table.operations.DescribeTableOperation;
import org.apache.flink.table.operations.ExplainOperation;
import org.apache.flink.table.operations.LoadModuleOperation;
import org.apache.flink.table.operations.ModifyOperation;
import org.apache.flink.table.operations.Operation;
import org.apache.flink.table.operations.ShowOperation;
import org.apache.flink.table.operations.UnloadModuleOperation;
import org.apache.flink.table.operations.UseOperation;
import org.apache.flink.table.operations.command.AddJarOperation;
import org.apache.flink.table.operations.ddl.AlterOperation;
import org.apache.flink.table.operations.ddl.CreateCatalogFunctionOperation;
import org.apache.flink.table.operations.ddl.CreateCatalogOperation;
import org.apache.flink.table.operations.ddl.CreateOperation;
import org.apache.flink.table.operations.ddl.CreateTableOperation;
import org.apache.flink.table.operations.ddl.CreateTempSystemFunctionOperation;
import org.apache.flink.table.operations.ddl.CreateViewOperation;
import org.apache.flink.table.operations.ddl.DropCatalogFunctionOperation;
import org.apache.flink.table.operations.ddl.DropCatalogOperation;
import org.apache.flink.table.operations.ddl.DropOperation;
import org.apache.flink.table.operations.ddl.DropTableOperation;
import org.apache.flink.table.operations.ddl.DropTempSystemFunctionOperation;
import org.apache.flink.table.operations.ddl.DropViewOperation;

/** Classifies Flink's statements other than queries and INSERT. */
public final class FlinkOperations {
    private FlinkOperations() {}

    /** Whether its effect ends with the table environment, so that it has to be repeated for later statements. */
    public static boolean affectsOnlySession(Operation operation) {
        return operation instanceof UseOperation
                || operation instanceof LoadModuleOperation
                || operation instanceof UnloadModuleOperation
                || operation instanceof AddJarOperation
                || operation instanceof CreateCatalogOperation
                || operation instanceof DropCatalogOperation
                || operation instanceof CreateTempSystemFunctionOperation
                || operation instanceof DropTempSystemFunctionOperation
                || (operation instanceof CreateTableOperation create && create.isTemporary())
                || (operation instanceof DropTableOperation drop && drop.isTemporary())
                || (operation instanceof CreateViewOperation createView && createView.isTemporary())
                || (operation instanceof DropViewOperation dropView && dropView.isTemporary())
                || (operation instanceof CreateCatalogFunctionOperation createFunction && createFunction.isTemporary())
                || (operation instanceof DropCatalogFunctionOperation dropFunction && dropFunction.isTemporary());
    }

    /** Whether it only changes a catalog. */
    public static boolean isDefinition(Operation operation) {
        return !(operation instanceof ModifyOperation)
                && (operation instanceof CreateOperation
                        || operation instanceof DropOperation
                        || operation instanceof AlterOperation);
    }

    /** Whether it returns rows without running a job. */
    public static boolean isListing(Operation operation) {
        return operation instanceof ShowOperation
                || operation instanceof ExplainOperation
                || operation instanceof DescribeTableOperation
                || operation instanceof DescribeCatalogOperation;
    }
}
