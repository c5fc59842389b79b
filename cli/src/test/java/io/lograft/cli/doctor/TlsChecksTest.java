package io.lograft.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TlsChecksTest {
    @ParameterizedTest
    @CsvSource({"31, A.example.org, PASS, PASS", "29, a.b.example.org, WARN, FAIL", "-1, ::1, FAIL, PASS"})
    void aNodesCertificateIsJudgedByExpiryAndHosts(int days, String host, Verdict expiry, Verdict hosts) {
        Map<String, String> node = Map.of(
                "certificate.expiry",
                Instant.EPOCH.plus(Duration.ofDays(days)).toString(),
                "certificate.hosts",
                "*.example.org,0:0:0:0:0:0:0:1");
        assertEquals(
                List.of(expiry, hosts),
                TlsChecks.ofPreview(node, host, Instant.EPOCH).stream()
                        .map(Finding::verdict)
                        .toList());
    }
}
