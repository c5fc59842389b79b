package io.lograft.sql.translate;

import io.lograft.sql.grammar.DialectParser.StatementContext;
import io.lograft.sql.schema.Layout;
import io.lograft.sql.syntax.Statement;

/**
 * The semantics that the property {@code sql.semantics} selects, with one method for each way in which they differ. Callers ask these
 * methods, and never compare the constants. The table in docs/sql/reference.md describes the differences for users.
 *
 * <p>The property {@code sql.dialect} is a separate choice: it decides whether a query is translated at all.
 */
public enum Dialect {
    /** Results follow standard SQL, and records are meant for consumers that know nothing of SQL. */
    STANDARD,
    /** Names, records and results follow ksqlDB. */
    KSQLDB;

    /** Parses the statement. Its unquoted names keep their spelling in the standard dialect, and become upper case in ksqlDB's. */
    public StatementContext parse(Statement statement) {
        return (this == KSQLDB ? statement.inUpperCase() : statement).parse();
    }

    /** Whether a column that both sides of a join have, and each column of its {@code *}, gets the prefix of its source. */
    boolean qualifiesJoinColumns() {
        return this == KSQLDB;
    }

    /** Whether a generated name or a struct's field gets another number if a column has its name. */
    boolean renamesTakenNames() {
        return this == KSQLDB;
    }

    /** Whether a result's key columns come first, and those of a key that PARTITION BY replaces come last. */
    boolean ordersColumnsByRole() {
        return this == KSQLDB;
    }

    /** Whether a comparison, BETWEEN or IN is false for a NULL operand, instead of NULL. */
    boolean comparesNullAsFalse() {
        return this == KSQLDB;
    }

    /** Whether the SUM of no values is 0, instead of NULL. */
    boolean sumsNoValuesToZero() {
        return this == KSQLDB;
    }

    /** Whether operands are converted to a common type or refused, instead of being left to Flink's implicit casts. */
    boolean checksOperandTypes() {
        return this == KSQLDB;
    }

    /** Whether every CAST is the function library's, instead of only those that Flink lacks. */
    boolean usesLibraryCasts() {
        return this == KSQLDB;
    }

    /** Whether functions such as TRIM and ROUND, and a computed negative index, have ksqlDB's meaning instead of Flink's. */
    boolean overridesFlinkFunctions() {
        return this == KSQLDB;
    }

    /** Whether a result that waits for the grace period must name one. Otherwise it is 0. */
    boolean requiresGracePeriod() {
        return this == STANDARD;
    }

    /** Whether sessions emit each update, empty groups keep their row, and no hopping window starts before 1970. */
    boolean emitsLikeKafkaStreams() {
        return this == KSQLDB;
    }

    /** Whether a windowed table's keys end with their window, as in Kafka Streams, instead of having its bounds as fields. */
    boolean appendsWindowToKey() {
        return this == KSQLDB;
    }

    /** Whether the key of a join's result is the value that it compares, instead of the first stream's key. */
    boolean keysJoinsByComparedValue() {
        return this == KSQLDB;
    }

    /** Whether a persistent query must select each key column once. Otherwise records can keep their raw key. */
    boolean requiresKeyInSelectList() {
        return this == KSQLDB;
    }

    /** Whether {@code *} also selects the expressions of PARTITION BY. */
    boolean starSelectsPartitionKey() {
        return this == KSQLDB;
    }

    /** Whether a record without a value is passed on although PARTITION BY changes its key. */
    boolean passesTombstonesUnderNewKeys() {
        return this == KSQLDB;
    }

    /** Whether PARTITION BY several values that are all NULL gives a key, instead of none. */
    public boolean writesKeysOfNulls() {
        return this == KSQLDB;
    }

    /** Whether INSERT INTO ... SELECT matches key columns with key columns, instead of all columns by position. */
    public boolean matchesInsertedColumnsByRole() {
        return this == KSQLDB;
    }

    /** Whether a derived table's rows have the time of their input even with DISTINCT or a limited retention. */
    boolean alwaysKeepsRowTime() {
        return this == KSQLDB;
    }

    /** Whether new streams and tables have the layout that {@link Layout#ksqlDb} describes. */
    public boolean writesKsqlDbRecords() {
        return this == KSQLDB;
    }

    /** Whether a result has its source's key format, and its value format even if that is KAFKA. */
    public boolean inheritsEveryFormat() {
        return this == KSQLDB;
    }

    /** Whether a declaration's default key format is KAFKA even for columns that it cannot hold. */
    public boolean defaultsToKafkaKeys() {
        return this == KSQLDB;
    }

    /** Whether AVRO uses the schema registry unless the statement gives the schema itself. */
    public boolean alwaysRegistersAvro() {
        return this == KSQLDB;
    }

    /** Whether a declaration in JSON may have key columns without value columns. */
    public boolean allowsOnlyKeyColumns() {
        return this == KSQLDB;
    }

    /** Whether statements that ksqlDB refuses are refused too; see {@link KsqlDbLimits}. */
    public boolean enforcesKsqlDbLimits() {
        return this == KSQLDB;
    }
}
