package io.lograft.broker.login;

import io.lograft.base.LograftException;
import java.util.Optional;

/** Accepts SASL/GSSAPI logins. Thread-safe. */
public interface Kerberos {
    Exchange start();

    /** One login. Its methods are called by one thread at a time, and may block briefly. */
    interface Exchange {
        /** The reply to the client's next message. Throws a {@link LograftException} if the login fails. */
        byte[] next(byte[] message);

        /** The client's name; empty while more messages are needed. */
        Optional<String> user();
    }
}
