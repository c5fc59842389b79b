package io.lograft.security.tls;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.real.TextFiles;
import io.lograft.base.text.Values;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Certificates or a private key, in PEM, PKCS#12 or JKS. The format is detected from the content. Immutable. */
public final class KeyFile {
    private static final int BYTES_MAX = 4 << 20;
    private static final Pattern PEM =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

    private final String name;
    private final @Nullable Path path;
    private final String text;
    private final Supplier<String> password;
    private final Supplier<String> keyPassword;

    private KeyFile(
            String name, @Nullable Path path, String text, Supplier<String> password, Supplier<String> keyPassword) {
        this.name = name;
        this.path = path;
        this.text = text;
        this.password = password;
        this.keyPassword = keyPassword;
    }

    public static KeyFile of(Path path) {
        return new KeyFile(path.toString(), path, "", () -> "", () -> "");
    }

    /** PEM text from a setting; {@code name} is for error messages. */
    public static KeyFile ofPem(String name, String pem) {
        return new KeyFile(name, null, pem, () -> "", () -> "");
    }

    /** With the password of the store and of its key. It is asked for each time the file is parsed. */
    public KeyFile withPassword(Supplier<String> both) {
        return new KeyFile(name, path, text, both, both);
    }

    /** With a key password that differs from the store's. */
    public KeyFile withKeyPassword(Supplier<String> own) {
        return new KeyFile(name, path, text, password, own);
    }

    byte[] read() {
        if (path == null) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        try (InputStream in = Files.newInputStream(path)) {
            return in.readNBytes(BYTES_MAX);
        } catch (IOException failed) {
            throw invalid(
                    "cannot be read (" + failed.getClass().getSimpleName() + "); check the path and its permissions",
                    failed);
        }
    }

    /** All certificates of a PEM file; of a key store, the chain of its key, or else its trusted certificates. */
    public List<X509Certificate> certificates() {
        return certificates(read(), false);
    }

    List<X509Certificate> certificates(byte[] content, boolean trusted) {
        List<Certificate> found = new ArrayList<>();
        try {
            if (isPem(content)) {
                CertificateFactory factory = CertificateFactory.getInstance("X.509");
                for (Matcher block = PEM.matcher(ascii(content)); block.find(); ) {
                    if (block.group(1).equals("CERTIFICATE")) {
                        found.add(factory.generateCertificate(new ByteArrayInputStream(decode(block))));
                    }
                }
            } else {
                KeyStore store = store(content);
                String key = trusted ? null : keyAlias(store);
                for (String alias : key == null ? Collections.list(store.aliases()) : List.of(key)) {
                    Certificate[] chain = store.getCertificateChain(alias);
                    found.addAll(
                            chain == null
                                    ? Stream.ofNullable(store.getCertificate(alias))
                                            .toList()
                                    : List.of(chain));
                }
            }
        } catch (GeneralSecurityException | IllegalArgumentException damaged) {
            throw invalid("has a damaged certificate (" + damaged.getMessage() + "); copy it again", damaged);
        }
        if (found.isEmpty()) {
            throw invalid(
                    "has no certificate; give a PEM file with BEGIN CERTIFICATE, or a PKCS#12 file with its password",
                    null);
        }
        return found.stream().map(X509Certificate.class::cast).toList();
    }

    PrivateKey privateKey(byte[] content) {
        try {
            if (!isPem(content)) {
                KeyStore store = store(content);
                String alias = keyAlias(store);
                if (alias != null) {
                    return (PrivateKey) store.getKey(alias, keyPassword.get().toCharArray());
                }
            }
            for (Matcher block = PEM.matcher(ascii(content)); block.find(); ) {
                if (block.group(1).equals("PRIVATE KEY")) {
                    return pkcs8(decode(block));
                }
                if (block.group(1).endsWith(" PRIVATE KEY")) {
                    return pkcs8(OpenSslKeys.toPkcs8(block.group(1), block.group(2), keyPassword.get()));
                }
            }
        } catch (NoClassDefFoundError absent) {
            throw invalid(
                    "has a key that is encrypted or not in PKCS#8; add org.bouncycastle:bcpkix-jdk18on to the class path, or convert it with `openssl pkcs8 -topk8 -nocrypt`",
                    absent);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException failed) {
            throw invalid(
                    "has a private key that cannot be read ("
                            + failed.getClass().getSimpleName()
                            + "); check its password, and that it is an RSA, EC or EdDSA key",
                    failed);
        }
        throw invalid("has no private key; give a PEM file with BEGIN PRIVATE KEY, or a PKCS#12 file", null);
    }

    /**
     * The password in the file that a setting names.
     *
     * @throws LograftException {@link ErrorCode#INVALID_CONFIG} if the file cannot be read
     */
    public static String readPassword(String setting, Path file) {
        try {
            return TextFiles.readPassword(file);
        } catch (IOException failed) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    setting + "=" + file + " cannot be read as text ("
                            + failed.getClass().getSimpleName() + "); check the path and its permissions",
                    failed);
        }
    }

    private static PrivateKey pkcs8(byte[] encoded) throws GeneralSecurityException {
        InvalidKeySpecException failure = new InvalidKeySpecException("unknown key algorithm");
        for (String algorithm : List.of("EC", "RSA", "EdDSA")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
            } catch (InvalidKeySpecException otherAlgorithm) {
                failure.addSuppressed(otherAlgorithm);
            }
        }
        throw failure;
    }

    /** The JDK's PKCS#12 store also reads JKS. */
    private KeyStore store(byte[] content) throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        String given = password.get();
        try {
            boolean jks = content.length > 0 && content[0] == (byte) 0xFE;
            store.load(new ByteArrayInputStream(content), jks && given.isEmpty() ? null : given.toCharArray());
        } catch (IOException failed) {
            throw invalid(
                    failed.getCause() instanceof UnrecoverableKeyException
                            ? "does not open with the " + (given.isEmpty() ? "empty" : "given") + " password"
                                    + (given.equals(Values.strip(given)) ? "" : ", which begins or ends with a blank")
                                    + "; set the right one"
                            : "is neither PEM nor PKCS#12; convert it, for example with `openssl x509 -inform der`",
                    failed);
        }
        return store;
    }

    private static @Nullable String keyAlias(KeyStore store) throws GeneralSecurityException {
        for (String alias : Collections.list(store.aliases())) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                return alias;
            }
        }
        return null;
    }

    private static boolean isPem(byte[] content) {
        return ascii(content).contains("-----BEGIN ");
    }

    private static String ascii(byte[] content) {
        return new String(content, StandardCharsets.ISO_8859_1);
    }

    private static byte[] decode(Matcher block) {
        return Base64.getMimeDecoder().decode(block.group(2));
    }

    LograftException invalid(String problem, @Nullable Throwable cause) {
        LograftException invalid = new LograftException(ErrorCode.INVALID_CONFIG, name + " " + problem);
        if (cause != null) {
            invalid.initCause(cause);
        }
        return invalid;
    }

    @Override
    public String toString() {
        return name;
    }
}
