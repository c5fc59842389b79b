package io.lograft.sql.statement;

import static io.lograft.sql.statement.Statements.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.sql.catalog.StoredQuery;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Relation.Kind;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DropTest {
    private static final Relation ORDERS = stream("Orders", false);
    private static final StoredQuery CREATOR = query("CSAS_1", "raw", "Orders", ORDERS);

    private static Relation stream(String name, boolean source) {
        Encoding json = Encoding.of(Format.JSON);
        return new Relation(name, Kind.STREAM, "shop.orders", List.of(), json, json, null, source, "", null);
    }

    private static StoredQuery query(String id, String source, String sink, @Nullable Relation created) {
        return new StoredQuery(
                id, "", List.of(source), sink, created, "", Map.of(), List.of(), StoredQuery.Phase.ACTIVE, null);
    }

    private static List<StoredQuery> drop(boolean deleteTopic, StoredQuery... queries) {
        return Drop.queriesToTerminate(ORDERS, deleteTopic, List.of(queries), List.of(ORDERS));
    }

    @Test
    void onlyTheQueryThatCreatedAStreamEndsWithIt() {
        assertEquals(List.of(CREATOR), drop(true, CREATOR, query("CSAS_2", "raw", "other", stream("other", false))));
    }

    @Test
    void theRefusalNamesEveryOtherQueryThatReadsOrWritesIt() {
        assertRefused(
                "is used by READER, WRITER;",
                () -> drop(
                        false,
                        CREATOR,
                        query("READER", "ORDERS", "other", null),
                        query("WRITER", "raw", "orders", null)));
    }

    @Test
    void aFinishedQueryDoesNotHoldItsSource() {
        assertEquals(
                List.of(), drop(true, query("READER", "Orders", "other", null).in(StoredQuery.Phase.FINISHED)));
    }

    @ParameterizedTest
    @CsvSource({"shop.orders, other", "other, shop.orders"})
    void aQueryOnTheUndeclaredTopicPreventsOnlyItsDeletion(String source, String sink) {
        StoredQuery direct = query("DIRECT", source, sink, null);
        assertEquals(List.of(), drop(false, direct));
        assertRefused("is used by DIRECT", () -> drop(true, direct));
    }

    @Test
    void aTopicIsNotDeletedUnderAnotherStream() {
        List<Relation> both = List.of(ORDERS, stream("twin", false));
        assertEquals(List.of(), Drop.queriesToTerminate(ORDERS, false, List.of(), both));
        assertRefused("twin also uses the topic", () -> Drop.queriesToTerminate(ORDERS, true, List.of(), both));
    }

    @Test
    void aSourceIsDroppedOnlyWithoutItsTopic() {
        Relation source = stream("Orders", true);
        assertEquals(List.of(), Drop.queriesToTerminate(source, false, List.of(), List.of(source)));
        assertRefused("is read-only", () -> Drop.queriesToTerminate(source, true, List.of(), List.of(source)));
    }
}
