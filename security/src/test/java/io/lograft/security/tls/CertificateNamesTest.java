package io.lograft.security.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.security.tls.CertificateNames.Names;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CertificateNamesTest {
    private static final Duration DAY = Duration.ofDays(1);
    private final CertificateAuthority ca = CertificateAuthority.create(DAY);
    private final CertificateNames names = CertificateNames.WITHOUT_RULES;

    @Test
    void aCertificateHasItsCommonNameAndItsSubject() {
        assertEquals(
                new Names("alice", "CN=alice"),
                names.of(ca.issueClient("alice", DAY).certificate()));
        assertEquals(new Names("alice", "CN=alice,O=Example"), names.ofName("CN=alice,O=Example"));
        assertEquals(new Names("alice", ""), names.ofName("alice"));
    }

    @Test
    void aCommonNameCannotPoseAsAnotherSubject() {
        assertEquals(
                new Names("CN=CN\\=admin\\,O\\=Example", ""),
                names.of(ca.issueClient("CN=admin,O=Example", DAY).certificate()));
    }

    @Test
    void aSubjectWithoutARuleHasNoName() {
        assertEquals(
                new Names("", ""),
                new CertificateNames(subject -> Optional.empty())
                        .of(ca.issueClient("alice", DAY).certificate()));
    }
}
