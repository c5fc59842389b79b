package io.lograft.sql.catalog;

import io.lograft.base.text.Values;
import io.lograft.service.access.Right;
import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.api.Schema;
import org.apache.flink.table.catalog.CatalogBaseTable;
import org.apache.flink.table.catalog.CatalogDatabase;
import org.apache.flink.table.catalog.CatalogFunction;
import org.apache.flink.table.catalog.CatalogTable;
import org.apache.flink.table.catalog.GenericInMemoryCatalog;
import org.apache.flink.table.catalog.ObjectPath;
import org.apache.flink.table.catalog.exceptions.CatalogException;
import org.apache.flink.table.catalog.exceptions.TableAlreadyExistException;
import org.apache.flink.table.catalog.exceptions.TableNotExistException;
import org.apache.flink.table.catalog.stats.CatalogColumnStatistics;
import org.apache.flink.table.catalog.stats.CatalogTableStatistics;

/** Flink's view, during one statement, of the topics and the stored definitions. */
public final class TopicCatalog extends GenericInMemoryCatalog {
    public static final String NAME = "lograft";
    public static final String DATABASE = "topics";

    private final Metastore metastore;
    private final Relations relations;
    private final Range range;

    /** Which records a query reads. Tables are always read from their start. */
    public enum Range {
        EXISTING,
        ALL,
        NEW
    }

    public TopicCatalog(Metastore metastore, Relations relations, Range range) {
        super(NAME, DATABASE);
        this.metastore = metastore;
        this.relations = relations;
        this.range = range;
    }

    /** The relation's own columns and primary key. */
    public static Schema.Builder columns(Relation relation) {
        Schema.Builder schema = Schema.newBuilder();
        for (Column column : relation.columns()) {
            boolean primaryKey = relation.table() && column.role() == Column.Role.KEY;
            schema.column(column.name(), DataTypes.of(column.logicalType().copy(!primaryKey)));
        }
        return relation.table()
                ? schema.primaryKey(relation.keys().stream().map(Column::name).toList())
                : schema;
    }

    /** The relation as a query reads it: with its pseudocolumns, and with a watermark if it is a stream. */
    public static Schema sourceSchema(Relation relation) {
        Schema.Builder schema = columns(relation);
        relation.pseudocolumns().forEach(column -> schema.columnByMetadata(column.name(), column.dataType(), true));
        if (!relation.table() && relation.pseudocolumns().contains(Pseudocolumn.ROWTIMESTAMP)) {
            schema.watermark(Pseudocolumn.ROWTIMESTAMP.name(), "SOURCE_WATERMARK()");
        }
        return schema.build();
    }

    @Override
    public List<String> listTables(String database) {
        return relations.names();
    }

    @Override
    public List<String> listViews(String database) {
        return metastore.flinkObjects.all().stream()
                .filter(object -> object.query() != null)
                .map(FlinkObject::name)
                .toList();
    }

    @Override
    public boolean tableExists(ObjectPath path) {
        return path.getDatabaseName().equals(DATABASE)
                && relations.names().stream().anyMatch(path.getObjectName()::equalsIgnoreCase);
    }

    @Override
    public CatalogBaseTable getTable(ObjectPath path) throws TableNotExistException {
        return Optional.of(path.getObjectName())
                .filter(name -> path.getDatabaseName().equals(DATABASE))
                .flatMap(name -> metastore
                        .flinkObjects
                        .find(name)
                        .map(this::restore)
                        .or(() -> relations.find(name).map(this::source)))
                .orElseThrow(() -> new TableNotExistException(NAME, path));
    }

    /** A view needs no right of its own: Flink looks up what it reads here too. */
    private CatalogBaseTable restore(FlinkObject object) {
        if (object.query() == null) {
            relations.access().useAdministration("the Flink table " + Values.shown(object.name()));
        }
        return object.restore();
    }

    private CatalogTable source(Relation relation) {
        relations.access().use(Right.Operation.READ.on(relation.topic()));
        Map<String, String> options = new HashMap<>(
                Map.of("connector", RelationFactory.IDENTIFIER, RelationFactory.RELATION.key(), Json.write(relation)));
        String ends = relations.ends(relation.topic()).entrySet().stream()
                .map(end -> end.getKey().partition() + ":" + end.getValue())
                .collect(Collectors.joining(","));
        if (range == Range.EXISTING) {
            options.put(RelationFactory.END.key(), ends);
        } else if (range == Range.NEW && !relation.table()) {
            options.put(RelationFactory.START.key(), ends);
        }
        return CatalogTable.newBuilder()
                .schema(sourceSchema(relation))
                .options(options)
                .build();
    }

    @Override
    public void createTable(ObjectPath path, CatalogBaseTable table, boolean ignoreIfExists)
            throws TableAlreadyExistException {
        String name = path.getObjectName();
        synchronized (metastore) {
            if (metastore.relations.find(name).isEmpty()
                    && metastore.flinkObjects.find(name).isEmpty()) {
                metastore.flinkObjects.put(name, FlinkObject.of(name, table));
            } else if (!ignoreIfExists) {
                throw new TableAlreadyExistException(NAME, path);
            }
        }
    }

    @Override
    public void dropTable(ObjectPath path, boolean ignoreIfNotExists) {
        if (metastore.flinkObjects.find(path.getObjectName()).isEmpty()) {
            throw new CatalogException(path.getObjectName()
                    + " is not one of Flink's tables or views; use DROP STREAM, DROP TABLE or `lograft topic delete`");
        }
        metastore.flinkObjects.remove(path.getObjectName());
    }

    @Override
    public void alterTable(ObjectPath path, CatalogBaseTable table, boolean ignoreIfNotExists) {
        throw new CatalogException("ALTER is not supported; drop " + path.getObjectName() + " and create it again");
    }

    @Override
    public void renameTable(ObjectPath path, String name, boolean ignoreIfNotExists) {
        throw new CatalogException("RENAME is not supported; drop " + path.getObjectName() + " and create it again");
    }

    @Override
    public void createDatabase(String name, CatalogDatabase database, boolean ignoreIfExists) {
        throw new CatalogException("CREATE DATABASE is not supported; the catalog has only the database " + DATABASE);
    }

    @Override
    public void createFunction(ObjectPath path, CatalogFunction function, boolean ignoreIfExists) {
        throw new CatalogException("the catalog does not store functions; use CREATE TEMPORARY FUNCTION");
    }

    @Override
    public CatalogTableStatistics getTableStatistics(ObjectPath path) {
        return CatalogTableStatistics.UNKNOWN;
    }

    @Override
    public CatalogColumnStatistics getTableColumnStatistics(ObjectPath path) {
        return CatalogColumnStatistics.UNKNOWN;
    }
}
