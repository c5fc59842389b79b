package io.lograft.sql.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lograft.sql.access.Owner;
import io.lograft.sql.schema.Relation;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A persistent query. Stored as JSON: add only fields that may be absent.
 *
 * @param sources the relations that it reads
 * @param created the sink, if the query's statement created it; it is stored after the query
 * @param plan Flink's compiled plan, which fixes the operators, their state and the columns that were inferred
 * @param configuration the Flink options that it runs with
 * @param setup the session's Flink statements, for the temporary objects that the plan refers to
 * @param owner null if it was created without a login
 * @param paused whether PAUSE keeps an active query from running
 */
public record StoredQuery(
        String id,
        String statement,
        List<String> sources,
        String sink,
        @Nullable Relation created,
        String plan,
        Map<String, String> configuration,
        List<String> setup,
        Phase phase,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Owner owner,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean paused) {
    public enum Phase {
        ACTIVE,
        /** It has consumed all of its bounded input. */
        FINISHED,
        /** It must not run again, but its transactions and checkpoints may still exist. */
        TERMINATING
    }

    public StoredQuery(
            String id,
            String statement,
            List<String> sources,
            String sink,
            @Nullable Relation created,
            String plan,
            Map<String, String> configuration,
            List<String> setup,
            Phase phase,
            @Nullable Owner owner) {
        this(id, statement, sources, sink, created, plan, configuration, setup, phase, owner, false);
    }

    public StoredQuery in(Phase next) {
        return new StoredQuery(id, statement, sources, sink, created, plan, configuration, setup, next, owner);
    }

    public StoredQuery withPlan(String next) {
        return new StoredQuery(id, statement, sources, sink, created, next, configuration, setup, phase, owner, paused);
    }

    public StoredQuery withPaused(boolean next) {
        return new StoredQuery(id, statement, sources, sink, created, plan, configuration, setup, phase, owner, next);
    }

    public @Nullable String ownerPrincipal() {
        return owner == null ? null : owner.principal();
    }

    public boolean active() {
        return phase == Phase.ACTIVE;
    }

    public boolean reads(String relation) {
        return sources.stream().anyMatch(relation::equalsIgnoreCase);
    }

    public boolean writes(String relation) {
        return sink.equalsIgnoreCase(relation);
    }
}
