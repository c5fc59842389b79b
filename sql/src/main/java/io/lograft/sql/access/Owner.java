package io.lograft.sql.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lograft.service.access.AccessFailure;
import io.lograft.service.access.Right;
import io.lograft.service.access.SecurityCalls;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Who created a persistent query, and the rights that it took. Stored as JSON: add only fields that may be absent.
 *
 * @param password whether the owner logged in with a password, and so is a user that can be deleted
 * @param subject of the owner's certificate, if ACLs may name that as well
 */
public record Owner(
        String principal,
        boolean password,
        List<Right> rights,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String subject) {
    /** Why the owner's query must not run. Throws {@link AccessFailure} if the cluster does not respond. */
    public Optional<String> problem(SecurityCalls cluster) {
        try {
            // A deleted user's ACLs remain.
            if (password && !cluster.hasPassword(principal)) {
                return Optional.of("its owner " + principal + " was deleted");
            }
            return cluster.lacking(subject == null ? principal : "User:" + subject, rights).stream()
                    .findFirst()
                    .map(right -> "its owner " + principal + " lacks " + right);
        } catch (AccessFailure failure) {
            if (!failure.isFinal()) {
                throw failure;
            }
            return Optional.of("the server cannot check its owner's rights: " + failure.getMessage());
        }
    }
}
