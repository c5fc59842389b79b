package io.lograft.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.LograftException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientSecurityTest {
    private static ClientSecurity sasl(String mechanism, String key, String value) {
        return ClientSecurity.fromProperties(
                Map.of("security.protocol", "sasl_ssl ", "sasl.mechanism", mechanism, key, value));
    }

    @Test
    void jaasOptionsAreUnquoted() {
        ClientSecurity security = sasl(
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "a.ScramLoginModule required password=\"p \\\"username=x;\" username='al ice';");

        assertEquals(
                Credentials.password("al ice", "p \"username=x;").authorization(),
                security.credentials().authorization());
    }

    @ParameterizedTest
    @CsvSource({"'', UTF-8", "'\uFEFF', UTF-8", "'\uFEFF', UTF-16LE"})
    void aTokenIsReadFromItsFile(String mark, Charset charset, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("token"), mark + "a.b.c \r\n", charset);

        assertEquals(
                "Bearer a.b.c",
                sasl("OAUTHBEARER", "sasl.oauthbearer.token.endpoint.url", "file://" + file)
                        .credentials()
                        .authorization());
    }

    @Test
    void anErrorDoesNotQuoteThePassword() {
        String message = assertThrows(
                        LograftException.class,
                        () -> sasl("PLAIN", "sasl.jaas.config", "M required password=\"hunter2\";"))
                .getMessage();

        assertTrue(message.contains("has no username") && !message.contains("hunter2"), message);
    }

    @ParameterizedTest
    @CsvSource({
        "TLS, PLAIN, '', 'use PLAINTEXT, SSL or SASL_SSL'",
        "SASL_SSL, DIGEST-MD5, '', use SCRAM-SHA-256",
        "SASL_SSL, GSSAPI, '', needs sasl.jaas.config",
        "SASL_SSL, OAUTHBEARER, https://idp.example.org/token, is not a file: URL",
        "SASL_SSL, OAUTHBEARER, file:///absent/token, holds no bearer token"
    })
    void aSettingThatCannotBeHonouredIsRefused(String protocol, String mechanism, String url, String advice) {
        var properties = Map.of(
                "security.protocol", protocol, "sasl.mechanism", mechanism, "sasl.oauthbearer.token.endpoint.url", url);

        String message = assertThrows(LograftException.class, () -> ClientSecurity.fromProperties(properties))
                .getMessage();

        assertTrue(message.contains(advice), message);
    }

    @Test
    void aPasswordIsNeverSentInPlaintext() {
        assertThrows(LograftException.class, () -> ClientSecurity.PLAINTEXT.withPassword("alice", "secret"));
        assertThrows(
                LograftException.class,
                () -> ClientSecurity.fromProperties(Map.of("security.protocol", "SASL_PLAINTEXT")));
    }
}
