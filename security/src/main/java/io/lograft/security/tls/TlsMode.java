package io.lograft.security.tls;

/** The steps of a rolling change from plaintext to TLS. */
public enum TlsMode {
    /** Ports accept TLS and plaintext; other nodes are dialled in plaintext. */
    ACCEPT,
    /** Ports accept TLS and plaintext; other nodes are dialled with TLS. */
    DIAL,
    /** TLS only. */
    REQUIRE;

    /** Whether a connection that starts with this byte starts a TLS handshake. No plaintext protocol of a node starts with it. */
    public static boolean startsHandshake(byte first) {
        return first == 0x16;
    }
}
