package io.lograft.sql.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.sql.syntax.Script;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RestrictionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    SELECT * FROM a.b-c-1 JOIN `x y` ON TRUE                                                 |
    SELECT SUM(a) OVER (ORDER BY t RANGE BETWEEN INTERVAL '1' DAY PRECEDING AND CURRENT ROW) |
    SELECT * FROM a /*+ OPTIONS('relation' = 'b') */                                         | a hint
    INSERT INTO a-/*+ OPTIONS('relation' = 'b') */ SELECT 1                                  | a hint
    SELECT `object_of`('a.B', 'c', 1)                                                        | the function OBJECT_OF
    SELECT SUM(a) OVER (ROWS ( 1) FROM b                                                     | '(' in a name or a window frame
    """)
    void whatReachesFlinkUncheckedIsFound(String sql, String part) {
        assertEquals(
                Optional.ofNullable(part),
                Restrictions.find(new Script(sql).next().parse()));
    }
}
