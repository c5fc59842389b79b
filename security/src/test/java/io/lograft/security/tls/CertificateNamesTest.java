package io.lograft.security.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.security.tls.CertificateNames.Names;
import java.time.Duration;
import java.util.List;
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
    void aSubjectInOpenSslsSpellingIsRefusedWithTheRightOne() {
        String why = names.mismatch("title=Dr,CN=intern").orElseThrow();

        assertTrue(why.contains("logs in as 2.5.4.12=#13024472,CN=intern") && why.contains("#0c"), why);
        assertEquals(Optional.empty(), names.mismatch("2.5.4.12=#0c024472,CN=intern"));
        assertTrue(
                names.mismatch("GN=A,SN=B,postalCode=1,O=Example").orElseThrow().contains("logs in as 2.5.4.42="));
    }

    @Test
    void aSubjectThatDoesNotParseIsRefused() {
        for (String name : List.of("CN=intern,Example", "colour=red,CN=intern", "/O=Example/CN=intern")) {
            assertTrue(names.mismatch(name).orElseThrow().contains("malformed subject"), name);
        }
        assertEquals(Optional.empty(), names.mismatch("dXNlcg=="));
        assertEquals(Optional.empty(), names.mismatch("intern,OU=sales"));
    }

    @Test
    void aSubjectWithoutARuleHasNoName() {
        assertEquals(
                new Names("", ""),
                new CertificateNames(subject -> Optional.empty())
                        .of(ca.issueClient("alice", DAY).certificate()));
    }
}
