package io.lograft.sql.connector;

import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.ProviderContext;
import org.apache.flink.table.connector.source.DataStreamScanProvider;
import org.apache.flink.table.connector.source.InputFormatProvider;
import org.apache.flink.table.connector.source.LookupTableSource;
import org.apache.flink.table.connector.source.ScanTableSource;
import org.apache.flink.table.connector.source.abilities.SupportsProjectionPushDown;
import org.apache.flink.table.connector.source.abilities.SupportsReadingMetadata;
import org.apache.flink.table.connector.source.abilities.SupportsSourceWatermark;
import org.apache.flink.table.connector.source.lookup.LookupFunctionProvider;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.DataType;

/** A relation as a Flink source. An unbounded table is a changelog; a bounded one is its current rows. */
final class RelationSource
        implements ScanTableSource,
                LookupTableSource,
                SupportsProjectionPushDown,
                SupportsReadingMetadata,
                SupportsSourceWatermark {
    private final TopicRead read;
    private final boolean exact;
    private Projection projection;
    private DataType produced;

    /** @param exact see {@link RelationFactory#EXACT} */
    RelationSource(TopicRead read, DataType produced, boolean exact) {
        this.exact = exact;
        this.read = read;
        this.produced = produced;
        projection = Projection.all(read.relation());
    }

    Relation relation() {
        return read.relation();
    }

    boolean followsStream() {
        return !read.relation().table() && !read.bounded();
    }

    @Override
    public ChangelogMode getChangelogMode() {
        return read.relation().table() && !read.bounded() ? ChangelogMode.upsert() : ChangelogMode.insertOnly();
    }

    @Override
    public ScanRuntimeProvider getScanRuntimeProvider(ScanContext context) {
        if (read.relation().table() && read.bounded()) {
            return InputFormatProvider.of(new TableScan(projection, read.clients()));
        }
        TypeInformation<RowData> type = context.createTypeInformation(produced);
        return new DataStreamScanProvider() {
            @Override
            public DataStream<RowData> produceDataStream(ProviderContext ids, StreamExecutionEnvironment environment) {
                return read.rows(ids, environment, projection, type);
            }

            @Override
            public boolean isBounded() {
                return read.bounded();
            }
        };
    }

    @Override
    public LookupRuntimeProvider getLookupRuntimeProvider(LookupContext context) {
        if (!read.relation().table()) {
            throw new SqlError(read.relation().name() + " is a stream, and only a table can be looked up");
        }
        int[] fields = Stream.of(context.getKeys()).mapToInt(path -> path[0]).toArray();
        return LookupFunctionProvider.of(new TableLookup(projection, read.clients(), fields, exact));
    }

    @Override
    public boolean supportsNestedProjection() {
        return false;
    }

    @Override
    public void applyProjection(int[][] paths, DataType producedDataType) {
        // The pseudocolumns that remain are applied afterwards.
        projection = new Projection(
                read.relation(), Stream.of(paths).map(path -> path[0]).toList(), List.of());
        produced = producedDataType;
    }

    @Override
    public Map<String, DataType> listReadableMetadata() {
        Map<String, DataType> metadata = new LinkedHashMap<>();
        Stream.of(Pseudocolumn.values()).forEach(column -> metadata.put(column.name(), column.dataType()));
        return metadata;
    }

    @Override
    public void applyReadableMetadata(List<String> names, DataType producedDataType) {
        projection = new Projection(
                read.relation(),
                projection.columns(),
                names.stream().map(Pseudocolumn::valueOf).toList());
        produced = producedDataType;
    }

    @Override
    public void applySourceWatermark() {
        // TopicRead generates watermarks whenever ROWTIMESTAMP is read.
    }

    @Override
    public RelationSource copy() {
        RelationSource copy = new RelationSource(read, produced, exact);
        copy.projection = projection;
        return copy;
    }

    @Override
    public String asSummaryString() {
        return read.relation().name();
    }
}
