package io.lograft.broker.link;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Copies the schemas of a link's source. */
public interface SchemaCopy {
    /** Confluent's client properties for the source's registry. */
    String URL = "schema.registry.url";

    String LOGIN = "basic.auth.user.info";

    /** In PEM. */
    String TRUSTED = "schema.registry.ssl.truststore.certificates";

    /** Only reads them, and fails if they conflict with the local ones. Completes on any thread. */
    CompletableFuture<?> check(Map<String, String> sourceProperties, LinkedSubjects local);

    /** Completes on any thread. */
    CompletableFuture<?> copy(Map<String, String> sourceProperties, LinkedSubjects local);
}
