package io.lograft.security.scram;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** The hash functions of SCRAM, and the keys that are derived with them. */
public enum ScramHash {
    SHA_256(256),
    SHA_512(512);

    /** Kafka's default and minimum. */
    public static final int ITERATIONS = 4_096;

    public static final int SALT_SEED_BYTES = 16;

    private final int bits;

    ScramHash(int bits) {
        this.bits = bits;
    }

    /** The SASL name. */
    public String mechanism() {
        return "SCRAM-SHA-" + bits;
    }

    public int bytes() {
        return bits / Byte.SIZE;
    }

    /** A salt in the form that Kafka's tools choose, so that salts do not tell who created a user, or whether it exists. */
    public static byte[] salt(byte[] seed) {
        return new BigInteger(1, seed, 0, SALT_SEED_BYTES)
                .toString(Character.MAX_RADIX)
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Takes milliseconds. Like Kafka, it does not normalize the password. */
    public byte[] saltedPassword(String password, byte[] salt, int iterations) {
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA" + bits)
                    .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, bits))
                    .getEncoded();
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException(unsupported);
        }
    }

    public byte[] storedKey(byte[] saltedPassword) {
        return digest(hmac(saltedPassword, "Client Key"));
    }

    public byte[] serverKey(byte[] saltedPassword) {
        return hmac(saltedPassword, "Server Key");
    }

    public byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA" + bits);
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException(unsupported);
        }
    }

    byte[] digest(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-" + bits).digest(bytes);
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException(unsupported);
        }
    }
}
