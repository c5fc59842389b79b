package io.lograft.connect.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrowserFilterTest {
    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:8083, '', localhost:8083, , true",
        "http://127.0.0.1:8083, '', [::1]:8083, , true",
        "http://127.0.0.1:8083, '', page.example:8083, , false",
        "http://127.0.0.1:8083, '', localhost:8083, https://page.example, false",
        "http://127.0.0.1:8083, https://*.example, localhost:8083, https://page.example, true",
        "http://127.0.0.1:8083, https://ui.example, localhost:8083, https://page.example, false",
        "http://0.0.0.0:8083, '', connect.example:8083, , true",
        "https://127.0.0.1:8083, '', connect.example:8083, , true"
    })
    void onlyPagesThatTheWorkerNamesReachIt(
            String listeners, String allowed, String host, String origin, boolean served) {
        BrowserFilter filter =
                new BrowserFilter(Map.of("listeners", listeners, "access.control.allow.origin", allowed));

        assertEquals(served, filter.refusal(host, origin).isEmpty());
    }
}
