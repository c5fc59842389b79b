package io.lograft.broker.login;

import java.util.concurrent.CompletableFuture;

/** Checks OAuth bearer tokens. Thread-safe. */
public interface TokenVerifier {
    /** Completes on any thread; fails with a {@link LograftException}, which is retriable if the token could not be checked. */
    CompletableFuture<Login> verify(String token);
}
