package io.lograft.server.health;

import io.lograft.base.Clock;
import io.lograft.diagnostics.health.Finding;
import io.lograft.diagnostics.health.Severity;
import io.lograft.features.api.monitoring.HealthCheck;
import io.lograft.server.security.SecurityStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Certificates that expire, and TLS files that the node could not load. */
public record CertificateProblems(int broker, Supplier<SecurityStatus> measurements, Clock clock)
        implements HealthCheck {
    /** As in the alert LograftCertificateExpiring. */
    private static final Duration NOTICE = Duration.ofDays(14);

    @Override
    public Stream<Finding> look() {
        SecurityStatus now = measurements.get();
        Finding unusable = new Finding(
                Severity.DEGRADED,
                "certificate-reload-failed",
                "broker " + broker + " cannot use its changed TLS files and keeps the earlier ones, so it might not"
                        + " start again; its log says why",
                "lograft doctor --config FILE   (on the host of node " + broker + ")");
        return Stream.of(
                        expiry("the certificate", now.nodeExpiry()),
                        expiry("the CA certificate", now.caExpiry()),
                        Stream.of(unusable).filter(finding -> now.reloadFailed()))
                .flatMap(findings -> findings);
    }

    private Stream<Finding> expiry(String which, Instant expiry) {
        Instant now = Instant.ofEpochMilli(clock.wallMs());
        String next = "replace the files; the node loads them without a restart";
        String subject = which + " of broker " + broker;
        if (expiry.isBefore(now)) {
            return Stream.of(new Finding(
                    Severity.CRITICAL,
                    "certificate-expired",
                    subject + " expired at " + expiry + ", so new connections to it fail",
                    next));
        }
        return expiry.isBefore(now.plus(NOTICE))
                ? Stream.of(new Finding(Severity.HINT, "certificate-expiring", subject + " expires at " + expiry, next))
                : Stream.empty();
    }
}
