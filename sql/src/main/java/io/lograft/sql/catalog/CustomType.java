package io.lograft.sql.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A name for a type. Stored as JSON. Declarations copy its meaning, so dropping it changes none of them.
 *
 * @param type in Flink's syntax
 * @param owner the principal that created it; null without a login
 */
public record CustomType(
        String name,
        String type,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String owner) {}
