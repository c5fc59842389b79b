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

    private X509Certificate issue(Path file) throws IOException {
        CertifiedKey key = ca.issueService("kafka", List.of("localhost"), DAY);
        Files.deleteIfExists(file);
        key.write(file);
        return key.certificate();
    }
}
