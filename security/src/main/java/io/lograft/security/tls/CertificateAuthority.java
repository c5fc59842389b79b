package io.lograft.security.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.HexFormat;
import java.util.Objects;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.Nullable;

/** Issues certificates with P-256 keys. Needs Bouncy Castle ({@code bcpkix}) on the class path. Thread-safe. */
public record CertificateAuthority(CertifiedKey own) {
    /** Certificates start this much earlier, for machines whose clocks are behind. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    private static final SecureRandom RANDOM = new SecureRandom();

    private interface Extensions {
        void addTo(X509v3CertificateBuilder certificate) throws IOException;
    }

    /** A new CA. Its name is unique, so that a certificate of another cluster is reported as such. */
    public static CertificateAuthority create(Duration validity) {
        return new CertificateAuthority(issue(
                null,
                "CN=Lograft CA " + HexFormat.of().toHexDigits(RANDOM.nextInt()),
                validity,
                ca -> ca.addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .addExtension(
                                Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))));
    }

    /** Reads a CA's certificate and key, which may be in one file. Fails as {@link Tls#load(TlsFiles)} does. */
    public static CertificateAuthority load(Path certificate, Path key) {
        KeyMaterial material =
                Tls.load(TlsFiles.of(certificate, certificate, key)).material();
        return new CertificateAuthority(
                new CertifiedKey(material.chain().get(0), Objects.requireNonNull(material.key())));
    }

    /** A certificate with {@link NodeSubject#DEFAULT}, for serving and dialling under these host names and IP addresses. */
    public CertifiedKey issueNode(String name, Collection<String> hosts, Duration validity) {
        return issue(
                own,
                "CN=" + Rdn.escapeValue(name) + "," + NodeSubject.DEFAULT,
                validity,
                node -> leaf(node, KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth)
                        .addExtension(Extension.subjectAlternativeName, false, names(hosts)));
    }

    /** A certificate that only serves under these names, for Connect or SQL. It is neither a node's nor a login. */
    public CertifiedKey issueService(String name, Collection<String> hosts, Duration validity) {
        return issue(
                own,
                "CN=" + Rdn.escapeValue(name),
                validity,
                service -> leaf(service, KeyPurposeId.id_kp_serverAuth)
                        .addExtension(Extension.subjectAlternativeName, false, names(hosts)));
    }

    private static GeneralNames names(Collection<String> hosts) {
        return new GeneralNames(hosts.stream()
                .distinct()
                .map(host ->
                        new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new));
    }

    /** A certificate that logs in as this user. */
    public CertifiedKey issueClient(String user, Duration validity) {
        return issue(
                own, "CN=" + Rdn.escapeValue(user), validity, client -> leaf(client, KeyPurposeId.id_kp_clientAuth));
    }

    private static X509v3CertificateBuilder leaf(X509v3CertificateBuilder certificate, KeyPurposeId... purposes)
            throws IOException {
        return certificate
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
    }

    /** Self-signed if there is no issuer. */
    private static CertifiedKey issue(
            @Nullable CertifiedKey issuer, String subject, Duration validity, Extensions extensions) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair pair = generator.generateKeyPair();
            X500Principal name = new X500Principal(subject);
            Instant now = Instant.now();
            X509v3CertificateBuilder certificate = new JcaX509v3CertificateBuilder(
                    issuer == null ? name : issuer.certificate().getSubjectX500Principal(),
                    new BigInteger(127, RANDOM).setBit(127),
                    Date.from(now.minus(CLOCK_SKEW)),
                    Date.from(now.plus(validity)),
                    name,
                    pair.getPublic());
            JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
            certificate.addExtension(
                    Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(pair.getPublic()));
            certificate.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    identifiers.createAuthorityKeyIdentifier(
                            issuer == null
                                    ? pair.getPublic()
                                    : issuer.certificate().getPublicKey()));
            extensions.addTo(certificate);
            PrivateKey signer = issuer == null ? pair.getPrivate() : issuer.key();
            return new CertifiedKey(
                    new JcaX509CertificateConverter()
                            .getCertificate(certificate.build(
                                    new JcaContentSignerBuilder(Certificates.signatureAlgorithm(signer))
                                            .build(signer))),
                    pair.getPrivate());
        } catch (GeneralSecurityException | IOException | OperatorCreationException failed) {
            throw new IllegalStateException("cannot issue a certificate for " + subject, failed);
        }
    }
}
