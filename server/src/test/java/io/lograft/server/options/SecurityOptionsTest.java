package io.lograft.server.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.security.tls.CertificateAuthority;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityOptionsTest {
    private static final String TLS = "tls.certificate=node.pem tls.ca=ca.pem ";

    private static NodeOptions read(String options) throws OptionsException {
        return NodeOptions.read(null, Map.of(), List.of(options.split(" ", -1)), Path.of("/home/user"));
    }

    @Test
    void aCertificateTurnsOnAclsAndAllowsAnyAddress() throws OptionsException {
        NodeOptions options = read(TLS + "listeners=SASL_SSL://:9092 super.users=User:admin;ops");

        assertEquals("0.0.0.0", options.bindAddress());
        assertTrue(SecurityOptions.enforcesAcls(options));
        assertFalse(SecurityOptions.takesPlaintext(options, SecurityOptions.CLIENT_PORT));
        assertEquals(
                Set.of("User:admin", "User:ops"),
                options.find(SecurityOptions.SUPER_USERS).orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({
        "oauth.jwks.url",
        "console.sql.url",
        "console.connect.url",
        "console.schema.registry.url",
        "remote.storage.url",
        "remote.storage.endpoint"
    })
    void aRefusedUrlIsShownWithoutItsLogin(String option) {
        for (String password : List.of("hunter2", "a/hunter2", "a^hunter2")) {
            String message = assertThrows(
                            OptionsException.class, () -> read(option + "=https://u:" + password + "@host"))
                    .getMessage();
            assertTrue(message.contains(option + "=https://********@host "), message);
            assertFalse(message.contains("hunter2"), message);
        }
    }

    @Test
    void superUsersMayBeSubjects() throws OptionsException {
        assertEquals(
                Set.of("User:CN=admin,OU=ops", "User:a", "User:b"),
                read(TLS + "super.users=User:CN=admin,OU=ops;a,b")
                        .find(SecurityOptions.SUPER_USERS)
                        .orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({
        "ssl.keystore.location=k.jks, false, CN=admin",
        "ssl.keystore.location=k.jks ssl.client.auth=none, false, CN=admin",
        "ssl.keystore.location=k.jks ssl.client.auth=required, true, CN=admin",
        "ssl.keystore.location=k.jks ssl.client.auth=requested ssl.principal.mapping.rules=RULE:CN=(.*)/$1/U, true, ADMIN",
        "tls.certificate=node.pem ssl.client.auth=NONE, false, admin",
        "tls.certificate=node.pem, true, admin"
    })
    void kafkasKeyStoreBringsKafkasDefaultsForClientCertificates(String given, boolean taken, String name)
            throws OptionsException {
        NodeOptions options = read(given + " tls.ca=ca.pem super.users=User:admin");
        Duration day = Duration.ofDays(1);
        X509Certificate admin =
                CertificateAuthority.create(day).issueClient("admin", day).certificate();

        assertEquals(taken, SecurityOptions.takesClientCertificates(options));
        assertEquals(name, SecurityOptions.certificateNames(options).of(admin).user());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "acl.enable=true|needs tls.certificate",
                "super.users=admin|tls.certificate is not",
                "tls.certificate=node.pem|tls.ca is not",
                TLS + "tls.mode=dial acl.enable=true|tls.mode=require",
                TLS + "tls.mode=accept bind.address=0.0.0.0|allow.plaintext=true",
                TLS + "plaintext.listeners=default bind.address=0.0.0.0|allow.plaintext=true",
                TLS + "plaintext.listeners=old|use default, http",
                TLS + "super.users=User:cn=admin,ou=ops|logs in as CN=admin,OU=ops",
                TLS + "super.users=User:CN=a,User:CN=b|separate users with semicolons",
                TLS + "super.users=Group:ops|write single users",
                TLS + "super.users=User:CN=admin ssl.principal.mapping.rules=RULE:CN=(.*)/$1/|logs in as admin",
                TLS + "ssl.principal.mapping.rules=DEFAULT,RULE:CN=(.*)/$1/|can never apply",
                TLS + "ssl.principal.mapping.rules=CN=(.*)|malformed rule",
                TLS + "ssl.principal.mapping.rules=RULE:CN=(/$1/|malformed rule",
                TLS + "tls.proxied.listeners=old|use default, http",
                TLS + "authorizer.class.name=com.example.Authorizer|not supported",
                TLS + "sasl.enabled.mechanisms=GSSAPI|needs a keytab",
                TLS + "ssl.key.password=a tls.key.password.file=b|keep one",
                TLS + "oauth.jwks.url=https://id.example/keys|oauth.issuer is not",
                TLS + "oauth.jwks.url=http://127.evil.example/keys|from which keys can be trusted",
                TLS + "ssl.keystore.location=k.jks|keep one"
            })
    void aConfigurationThatOnlyLooksSecureIsRefused(String options, String expected) {
        String message =
                assertThrows(OptionsException.class, () -> read(options)).getMessage();

        assertTrue(message.contains(expected), message);
    }
}
