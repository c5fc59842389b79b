package io.lograft.sql.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Relation;
import org.junit.jupiter.api.Test;

/** The values of the catalog's topic. A later release must read these, and write what this one can read. */
final class StoredFormatTest {
    @Test
    void aRelation() {
        assertStable(Relation.class, """
        {"name":"t","kind":"TABLE","topic":"a.b","columns":[{"name":"k","type":"INT","role":"KEY","header":null}],\
        "key":{"format":"KAFKA","delimiter":",","avroSchema":null},"value":{"format":"DELIMITED","delimiter":";","avroSchema":null},\
        "time":{"column":"k","pattern":null},"readOnly":false,"statement":"CREATE TABLE ..."}""");
    }

    @Test
    void theLayoutOfAFormat() {
        assertStable(Encoding.class, """
                {"format":"JSON","delimiter":",","avroSchema":null,"options":{"unwrapped":true,"ksqlDb":true,"inferred":true,"windowMs":0}}""");
    }

    @Test
    void aQuery() {
        assertStable(StoredQuery.class, """
        {"id":"CTAS_T_1","statement":"CREATE TABLE ...","sources":["s"],"sink":"t","created":null,"plan":"{}",\
        "configuration":{"lograft.grace":"0 ms"},"setup":[],"phase":"ACTIVE"}""");
    }

    @Test
    void aQueryWithAnOwner() {
        assertStable(StoredQuery.class, """
        {"id":"CTAS_T_1","statement":"CREATE TABLE ...","sources":["s"],"sink":"t","created":null,"plan":"{}",\
        "configuration":{},"setup":[],"phase":"ACTIVE","owner":{"principal":"User:a","password":true,\
        "rights":[{"operation":"READ","topic":"s"},{"operation":"ALTER","topic":null}]}}""");
    }

    @Test
    void aPausedQuery() {
        assertStable(StoredQuery.class, """
        {"id":"CTAS_T_1","statement":"CREATE TABLE ...","sources":["s"],"sink":"t","created":null,"plan":"{}",\
        "configuration":{},"setup":[],"phase":"ACTIVE","paused":true}""");
    }

    @Test
    void aTopicThatAQueryHasWritten() {
        assertStable(TopicTimes.Written.class, """
        {"topic":"a.b","timed":false}""");
    }

    @Test
    void aFlinkView() {
        assertStable(FlinkObject.class, """
        {"name":"v","properties":{"schema.0.name":"a"},"query":"SELECT 1"}""");
    }

    private static void assertStable(Class<?> type, String json) {
        assertEquals(json, Json.write(Json.read(json.replaceFirst("\\{", "{\"addedLater\":1,"), type)));
    }
}
