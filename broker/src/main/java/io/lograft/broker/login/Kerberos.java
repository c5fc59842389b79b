package io.lograft.broker.login;

import io.lograft.base.LograftException;
import java.util.Optional;

/** Accepts Kerberos logins. Thread-safe. */
public interface Kerberos {
    Exchange start();

    /** The name of the client that sent this {@code Negotiate} token. May block briefly, and throws a {@link LograftException}. */
    String accept(byte[] token);

    /** One login. Its methods are called by one thread at a time, and may block briefly. */
    interface Exchange {
        /** The reply to the client's next message. Throws a {@link LograftException} if the login fails. */
        byte[] next(byte[] message);

        /** The client's name; empty while more messages are needed. */
        Optional<String> user();
    }
}
