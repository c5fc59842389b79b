package io.lograft.security.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TlsReloaderTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final CertificateAuthority ca = CertificateAuthority.create(DAY);

    @Test
    void anUnusableFileIsReportedOnceItLastsAndDoesNotHoldUpTheOthers(@TempDir Path directory) throws IOException {
        Path broken = directory.resolve("broken.pem");
        Path renewed = directory.resolve("renewed.pem");
        X509Certificate kept = issue(broken);
        issue(renewed);
        Tls first = Tls.load(new TlsFiles(null, KeyFile.of(broken), null));
        Tls second = Tls.load(new TlsFiles(null, KeyFile.of(renewed), null));
        try (TlsReloader reloader = new TlsReloader(List.of(first, second))) {
            Files.writeString(broken, "half a file");
            X509Certificate next = issue(renewed);

            reloader.check();
            assertEquals(next, second.material().chain().get(0));
            assertFalse(reloader.isStale());

            reloader.check();
            assertEquals(kept, first.material().chain().get(0));
            assertTrue(reloader.isStale());

            X509Certificate repaired = issue(broken);
            reloader.check();
            assertEquals(repaired, first.material().chain().get(0));
            assertFalse(reloader.isStale());
        }
    }

    @Test
    void aServiceKeepsItsCertificateIfTheNewOneSharesNoHostWithIt(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("service.pem");
        X509Certificate kept = issue(file, "a.example.org", "::1");
        TlsFiles files = new TlsFiles(null, KeyFile.of(file), null);
        Tls tls = Tls.load(files, ServedHosts.unknown(files));
        try (TlsReloader reloader = new TlsReloader(List.of(tls))) {
            issue(file, "b.example.org");
            reloader.check();
            reloader.check();
            assertEquals(kept, tls.material().chain().get(0));
            assertTrue(reloader.isStale());

            X509Certificate wildcard = issue(file, "*.example.org");
            reloader.check();
            assertEquals(wildcard, tls.material().chain().get(0));
            assertFalse(reloader.isStale());
        }
    }

    private X509Certificate issue(Path file) throws IOException {
        return issue(file, "localhost");
    }

    private X509Certificate issue(Path file, String... hosts) throws IOException {
        CertifiedKey key = ca.issueService("kafka", List.of(hosts), DAY);
        Files.deleteIfExists(file);
        key.write(file);
        return key.certificate();
    }
}
