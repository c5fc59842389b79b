package io.lograft.security.scram;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server's side of one SCRAM login, without channel binding. Kafka's own server is not used, because it refuses librdkafka before
 * 2.6.1, which repeats its nonce. Used by one thread at a time.
 */
public final class ScramExchange {
    private static final Pattern FIRST =
            Pattern.compile("([ny],(?:a=([^,]+))?,)(n=([^,]+),r=([\\x21-\\x2b\\x2d-\\x7e]+)(?:,.*)?)", Pattern.DOTALL);
    private static final Pattern FINAL = Pattern.compile("(c=([^,]+),r=([^,]+)(?:,.*)?),p=([^,]+)", Pattern.DOTALL);

    private final ScramHash hash;
    private final String header;
    private final String clientFirst;
    private final String user;
    private final String nonce;
    private String serverFirst = "";

    /** Reads the client's first message; an {@link IllegalArgumentException} if it is malformed. */
    public ScramExchange(ScramHash hash, String message, String serverNonce) {
        Matcher first = FIRST.matcher(message);
        if (!first.matches()) {
            throw new IllegalArgumentException("the first SCRAM message is malformed, or asks for channel binding");
        }
        if (first.group(2) != null && !first.group(2).equals(first.group(4))) {
            throw new IllegalArgumentException("the authorization id differs from the user name");
        }
        this.hash = hash;
        this.header = first.group(1);
        this.clientFirst = first.group(3);
        this.user = first.group(4).replace("=2C", ",").replace("=3D", "=");
        this.nonce = first.group(5) + serverNonce;
    }

    public String user() {
        return user;
    }

    /** The server's first message. */
    public String challenge(byte[] salt, int iterations) {
        serverFirst = "r=" + nonce + ",s=" + Base64.getEncoder().encodeToString(salt) + ",i=" + iterations;
        return serverFirst;
    }

    /** The server's final message, if the client's proves that it knows the password. */
    public Optional<String> verify(String message, byte[] storedKey, byte[] serverKey) {
        Matcher last = FINAL.matcher(message);
        String binding = Base64.getEncoder().encodeToString(header.getBytes(StandardCharsets.UTF_8));
        if (serverFirst.isEmpty()
                || !last.matches()
                || !last.group(2).equals(binding)
                || !last.group(3).endsWith(nonce)) {
            return Optional.empty();
        }
        byte[] proof;
        try {
            proof = Base64.getDecoder().decode(last.group(4));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
        String signed = clientFirst + "," + serverFirst + "," + last.group(1);
        byte[] clientKey = hash.hmac(storedKey, signed);
        if (proof.length != clientKey.length) {
            return Optional.empty();
        }
        for (int i = 0; i < proof.length; i++) {
            clientKey[i] = (byte) (clientKey[i] ^ proof[i]);
        }
        return MessageDigest.isEqual(hash.digest(clientKey), storedKey)
                ? Optional.of("v=" + Base64.getEncoder().encodeToString(hash.hmac(serverKey, signed)))
                : Optional.empty();
    }
}
