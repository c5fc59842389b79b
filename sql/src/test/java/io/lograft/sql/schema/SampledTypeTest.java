package io.lograft.sql.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SampledTypeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            [{"a":1}, {"a":2.5, "b":true}]            | a DOUBLE, b BOOLEAN
            [{"a":1}, {"a":"01067"}, {"a":3}, "text"] | a STRING (usually BIGINT)
            [{"a":[1, 2, "x"]}]                       | a ARRAY<STRING> (usually ARRAY<BIGINT>)
            [{"a":null, "b":[], "c":{}}]              | a STRING, b ARRAY<STRING>, c MAP<STRING, STRING>
            [{"a":[{"b":1}, {"c":"x"}]}]              | a ARRAY<STRUCT<b BIGINT, c STRING>>
            [{"e":"trade", "E":1}]                    | e STRING, E_2 BIGINT
            [{"a":18446744073709551615}]              | a DECIMAL(38, 0)
            [{"a":9007199254740993}, {"a":0.5}]       | a DECIMAL(38, 1)
            [{"a":0.30000000000000004}]               | a DOUBLE
            [{"a":1e999}]                             | a STRING (usually DOUBLE)
            ["text", "text", {"a":1}]                 | ~~
            """)
    void theTypeHoldsEveryValue(String samples, String columns) throws IOException {
        SampledType sampled = new SampledType();
        Json.EXACT.readTree(samples).forEach(sampled::add);
        assertEquals(
                columns,
                sampled.columns().stream()
                        .map(column -> column.name() + " " + Types.shown(column.logicalType())
                                + (column.usual() == null
                                        ? ""
                                        : " (usually " + Types.shown(Types.parse(column.usual())) + ")"))
                        .collect(Collectors.joining(", ")));
    }
}
