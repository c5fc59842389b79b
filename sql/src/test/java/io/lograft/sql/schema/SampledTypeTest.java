package io.lograft.sql.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SampledTypeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        [{"a":1}, {"a":2.5, "b":true}]           | STRUCT<a DOUBLE, b BOOLEAN>
        [{"a":1}, {"a":"n/a"}, {"a":3}, "text"]  | STRUCT<a BIGINT>
        [{"a":null, "b":[], "c":{}}]             | STRUCT<a STRING, b ARRAY<STRING>, c MAP<STRING, STRING>>
        [{"a":[{"b":1}, {"c":"x"}]}]             | STRUCT<a ARRAY<STRUCT<b BIGINT, c STRING>>>
        [{"e":"trade", "E":1}]                   | STRUCT<e STRING, E_2 BIGINT>
        [{"a":18446744073709551616}]             | STRUCT<a DOUBLE>
        ["text", "text", {"a":1}]                | STRING
        """)
    void theMostFrequentKindWins(String samples, String type) throws IOException {
        SampledType sampled = new SampledType();
        Json.MAPPER.readTree(samples).forEach(sampled::add);
        assertEquals(type, Types.shown(sampled.type()));
    }
}
