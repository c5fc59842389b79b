package io.lograft.gateway;

import com.google.protobuf.Message;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.NullMarked;

/** The digests by which a coordinator tells a retry from another request. */
@NullMarked
final class Digests {
    private Digests() {}

    static byte[] sha256(Message request) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            TraceContext.removeFrom(request).writeTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return digest.digest();
        } catch (IOException | NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
