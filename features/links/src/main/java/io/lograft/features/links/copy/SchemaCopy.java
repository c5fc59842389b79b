package io.lograft.features.links.copy;

import java.util.Map;
import java.util.Set;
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

    /** Copies what is new, and brings the subjects of these topics up to date, for their promotion. Completes on any thread. */
    CompletableFuture<?> complete(Map<String, String> sourceProperties, LinkedSubjects local, Set<String> topics);

    /** For one link. */
    Rounds rounds();

    /** Follows a registry in rounds, one at a time, whose work is bounded unless the source has changed. */
    interface Rounds {
        /** Completes on any thread. */
        CompletableFuture<?> next(Map<String, String> sourceProperties, LinkedSubjects local);
    }
}
