package io.lograft.sql.catalog;

import java.util.Map;
import org.apache.flink.table.catalog.CatalogBaseTable;
import org.apache.flink.table.catalog.CatalogPropertiesUtil;
import org.apache.flink.table.catalog.CatalogTable;
import org.apache.flink.table.catalog.CatalogView;
import org.apache.flink.table.catalog.ResolvedCatalogTable;
import org.apache.flink.table.catalog.ResolvedCatalogView;
import org.apache.flink.table.catalog.exceptions.CatalogException;
import org.apache.flink.table.expressions.DefaultSqlFactory;
import org.jspecify.annotations.Nullable;

/**
 * A table or view that was declared in Flink's own DDL. Stored as JSON.
 *
 * @param query null for a table
 */
public record FlinkObject(
        String name,
        Map<String, String> properties,
        @Nullable String query) {
    static FlinkObject of(String name, CatalogBaseTable object) {
        if (object instanceof ResolvedCatalogTable table) {
            return new FlinkObject(
                    name, CatalogPropertiesUtil.serializeCatalogTable(table, DefaultSqlFactory.INSTANCE), null);
        }
        if (object instanceof ResolvedCatalogView view) {
            return new FlinkObject(
                    name,
                    CatalogPropertiesUtil.serializeCatalogView(view, DefaultSqlFactory.INSTANCE),
                    view.getExpandedQuery());
        }
        throw new CatalogException(object.getTableKind() + " is not supported; use CREATE TABLE ... AS SELECT");
    }

    CatalogBaseTable restore() {
        CatalogTable table = CatalogPropertiesUtil.deserializeCatalogTable(properties);
        return query == null
                ? table
                : CatalogView.of(table.getUnresolvedSchema(), table.getComment(), query, query, table.getOptions());
    }
}
