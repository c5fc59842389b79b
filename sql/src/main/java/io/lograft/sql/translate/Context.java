package io.lograft.sql.translate;

import io.lograft.sql.schema.Relation;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;

/** What all parts of one statement's translation share. Not thread-safe. */
public final class Context {
    final Function<String, Optional<Relation>> relations;

    /** Whether ksqlDB's result is wanted where it differs from standard SQL's, or from what earlier releases gave. */
    final boolean ksqlDb;

    final Set<String> notices = new LinkedHashSet<>();
    final Typing typing;

    boolean passesWatermarks = true;

    /** @param flink is asked at most once, and only if a type is needed that is not evident */
    public Context(
            Function<String, Optional<Relation>> relations, boolean ksqlDb, Supplier<TableEnvironmentInternal> flink) {
        this.relations = relations;
        this.ksqlDb = ksqlDb;
        typing = new Typing(flink);
    }

    /** For the replacement of a query whose plan has no LOGRAFT_WATERMARK, and whose state must stay as it is. */
    public Context withoutWatermarks() {
        passesWatermarks = false;
        return this;
    }
}
