package io.lograft.security.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.LograftException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final CertificateAuthority ca = CertificateAuthority.create(DAY);
    private final CertifiedKey node = ca.issueNode("a", List.of("a.example.org", "::1"), DAY);

    @TempDir
    Path directory;

    private Path write(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content);
    }

    private TlsFiles withKey(KeyFile key) {
        return new TlsFiles(
                KeyFile.ofPem("ca", ca.own().certificatePem()),
                KeyFile.ofPem("certificate", node.certificatePem()),
                key);
    }

    private static void assertRefused(String expected, TlsFiles files) {
        String message =
                assertThrows(LograftException.class, () -> Tls.load(files)).getMessage();
        assertTrue(message.contains(expected), message);
    }

    private static String pem(Object key) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(key);
        }
        return text.toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PKCS12", "JKS"})
    void aKeyStoreNeedsItsPassword(String type) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry("node", node.key(), "secret".toCharArray(), new Certificate[] {
            node.certificate(), ca.own().certificate()
        });
        Path file = directory.resolve("store");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "secret".toCharArray());
        }

        assertEquals(
                List.of(node.certificate(), ca.own().certificate()),
                Tls.load(new TlsFiles(null, KeyFile.of(file).withPassword(() -> "secret"), null))
                        .material()
                        .chain());
        assertRefused(
                "does not open with the given password",
                new TlsFiles(null, KeyFile.of(file).withPassword(() -> "wrong"), null));
    }

    @Test
    void openSslsKeyFormatsAreRead() throws Exception {
        String encrypted = pem(new JcaPKCS8Generator(
                node.key(),
                new JceOpenSSLPKCS8EncryptorBuilder(PKCS8Generator.AES_256_CBC)
                        .setProvider(new BouncyCastleProvider())
                        .setPassword("secret".toCharArray())
                        .build()));
        KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(1024);
        PrivateKey rsaKey = rsa.generateKeyPair().getPrivate();
        KeyFile pkcs1 = KeyFile.ofPem("key", pem(rsaKey));

        assertEquals(
                node.key(),
                Tls.load(withKey(KeyFile.ofPem("key", encrypted).withPassword(() -> "secret")))
                        .material()
                        .key());
        assertRefused(
                "check its password", withKey(KeyFile.ofPem("key", encrypted).withPassword(() -> "wrong")));
        assertEquals(rsaKey, pkcs1.privateKey(pkcs1.read()));
    }

    @Test
    void pemSurvivesEditorsAndPropertiesFiles() {
        for (String key : List.of(
                "\uFEFFBag Attributes\r\n" + node.keyPem().replace("\n", "\r\n"),
                node.keyPem().replace('\n', ' '))) {
            assertEquals(
                    node.key(),
                    Tls.load(withKey(KeyFile.ofPem("key", key))).material().key());
        }
    }

    @Test
    void anUnusableFileIsNamed() throws Exception {
        assertRefused(
                "does not belong to the private key",
                withKey(KeyFile.ofPem("key", ca.own().keyPem())));
        assertRefused("key has no private key", withKey(KeyFile.ofPem("key", node.certificatePem())));
        assertRefused("absent cannot be read", TlsFiles.trusting(directory.resolve("absent")));
        assertRefused("empty is neither PEM nor PKCS#12", TlsFiles.trusting(write("empty", "")));
        assertRefused("has no certificate", TlsFiles.trusting(write("key", node.keyPem())));
    }

    @Test
    void aReloadKeepsThePreviousFilesUntilTheNewOnesFit() throws Exception {
        Tls tls = Tls.load(TlsFiles.of(
                write("ca", ca.own().certificatePem()),
                write("certificate", node.certificatePem()),
                write("key", node.keyPem())));
        CertifiedKey renewed = ca.issueNode("a", List.of("a.example.org"), DAY);
        String alias = tls.keyManager().chooseEngineServerAlias("EC", null, null);
        assertFalse(tls.reload());

        write("certificate", renewed.certificatePem());
        assertThrows(LograftException.class, tls::reload);
        assertEquals(List.of(node.certificate()), tls.material().chain());

        write("key", renewed.keyPem());
        assertTrue(tls.reload());
        assertEquals(List.of(renewed.certificate()), tls.material().chain());
        assertEquals(node.key(), tls.keyManager().getPrivateKey(alias), "a handshake in progress keeps its key");
    }

    @Test
    void anExpiredPeerIsReportedAsSuch() {
        X509Certificate[] chain = {ca.issueClient("old", Duration.ofMinutes(-1)).certificate()};
        Tls tls = Tls.load(withKey(KeyFile.ofPem("key", node.keyPem())));

        String why = TlsErrors.explain(assertThrows(
                        CertificateException.class, () -> tls.trustManager().checkClientTrusted(chain, "UNKNOWN")))
                .orElseThrow();

        assertTrue(why.contains("'CN=old' expired at"), why);
    }

    @Test
    void aUserNameCannotSmuggleInTheNodeSubject() {
        X509Certificate certificate = ca.issueClient("eve,OU=lograft-node", DAY).certificate();

        assertEquals("eve,OU=lograft-node", Certificates.user(certificate));
        assertThrows(CertificateException.class, () -> NodeSubject.DEFAULT.check(certificate));
    }
}
