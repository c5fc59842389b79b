package io.lograft.security;

import java.security.SecureRandom;
import java.util.HexFormat;

/** Unguessable salts, nonces and passwords. Thread-safe. */
public final class Secrets {
    private static final SecureRandom RANDOM = new SecureRandom();

    private Secrets() {}

    public static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /** 128 bits, as hexadecimal digits. */
    public static String text() {
        return HexFormat.of().formatHex(bytes(16));
    }
}
