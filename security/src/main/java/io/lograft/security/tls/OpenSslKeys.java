package io.lograft.security.tls;

import java.io.IOException;
import java.io.StringReader;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;

/** Reads the PEM key formats that the JDK does not. A class of its own, because Bouncy Castle is optional. */
final class OpenSslKeys {
    private OpenSslKeys() {}

    static byte[] toPkcs8(String label, String body, String password) throws IOException {
        // A value in a properties file has lost its line breaks.
        String lines = body.contains(":") ? body.strip() : body.replaceAll("\\s", "");
        String pem = "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            Object key = parser.readObject();
            if (key instanceof PEMKeyPair pair) {
                return pair.getPrivateKeyInfo().getEncoded();
            }
            if (key instanceof PEMEncryptedKeyPair encrypted) {
                return encrypted
                        .decryptKeyPair(new BcPEMDecryptorProvider(password.toCharArray()))
                        .getPrivateKeyInfo()
                        .getEncoded();
            }
            if (key instanceof PKCS8EncryptedPrivateKeyInfo encrypted) {
                return encrypted
                        .decryptPrivateKeyInfo(new JcePKCSPBEInputDecryptorProviderBuilder()
                                .setProvider(new BouncyCastleProvider())
                                .build(password.toCharArray()))
                        .getEncoded();
            }
            throw new IOException("unknown key format " + label);
        } catch (PKCSException | IllegalStateException unreadable) {
            throw new IOException(unreadable);
        }
    }
}
