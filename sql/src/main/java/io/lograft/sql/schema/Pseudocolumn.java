package io.lograft.sql.schema;

import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.types.DataType;

/** The columns that every relation has, and that {@code *} omits. Stored plans refer to their names. */
public enum Pseudocolumn {
    ROWKEY,
    ROWTIME,
    /** ROWTIME as Flink's time attribute. */
    ROWTIMESTAMP,
    ROWPARTITION,
    ROWOFFSET,
    ROWHEADERS,
    /** For queries that keep their input's key. */
    LOGRAFT_KEY_BYTES,
    /** ROWTIME, which a column may hide. In the lookup of a table, the time for which its row is wanted. */
    LOGRAFT_AS_OF,
    /** Whether a stream's record has no value. Only a query that reads this column gets such records. */
    LOGRAFT_TOMBSTONE,
    /** The time up to which the record's own partition had closed windows when it was read. */
    LOGRAFT_WATERMARK;

    public DataType dataType() {
        return switch (this) {
            case ROWKEY -> DataTypes.STRING();
            case ROWTIME, ROWOFFSET, LOGRAFT_AS_OF, LOGRAFT_WATERMARK -> DataTypes.BIGINT();
            case ROWTIMESTAMP -> DataTypes.TIMESTAMP(3);
            case ROWPARTITION -> DataTypes.INT();
            case ROWHEADERS -> DataTypes.MAP(DataTypes.STRING(), DataTypes.STRING());
            case LOGRAFT_KEY_BYTES -> DataTypes.BYTES();
            case LOGRAFT_TOMBSTONE -> DataTypes.BOOLEAN();
        };
    }

    public boolean isInternal() {
        return name().startsWith("LOGRAFT_");
    }
}
