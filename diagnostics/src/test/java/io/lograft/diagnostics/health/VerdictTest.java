package io.lograft.diagnostics.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.proto.v1.BrokerProblem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VerdictTest {
    @ParameterizedTest
    @CsvSource({"HINT,HINT,healthy", "HINT,UNKNOWN,unknown", "DEGRADED,UNKNOWN,degraded", "DEGRADED,CRITICAL,critical"})
    void theWorstFindingDecides(Severity one, Severity other, String verdict) {
        Health health =
                new Health(List.of(new Finding(one, "a", "", ""))).with(List.of(new Finding(other, "b", "", "")));
        assertEquals(verdict, health.verdict());
        assertEquals(verdict.equals("healthy"), health.isSafeToRestart());
    }

    @Test
    void aSeverityOfANewerReleaseIsNotHealthy() {
        assertEquals(
                "unknown",
                new Health(List.of(Finding.of(
                                BrokerProblem.newBuilder().setSeverityValue(99).build())))
                        .verdict());
    }
}
