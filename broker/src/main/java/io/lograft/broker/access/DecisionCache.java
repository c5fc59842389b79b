package io.lograft.broker.access;

import io.lograft.metadata.image.AclTable;
import io.lograft.proto.v1.AclOperation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers the decisions of the newest {@link AclTable}, because every produced batch needs one. Thread-safe. */
final class DecisionCache {
    static final int ENTRIES_MAX = 10_000;

    /** Clients choose the names of groups and transactions. Longer ones are decided each time. */
    private static final int NAME_LENGTH_MAX = 384;

    private record Query(List<String> principals, String host, NamedResource resource, AclOperation operation) {}

    private record Decisions(AclTable table, Map<Query, Boolean> allowed) {}

    private volatile Decisions decisions = new Decisions(AclTable.EMPTY, new ConcurrentHashMap<>());

    boolean allows(
            AclTable table, List<String> principals, String host, NamedResource resource, AclOperation operation) {
        Decisions known = decisions;
        if (!known.table().isSameVersion(table) || known.allowed().size() >= ENTRIES_MAX) {
            known = new Decisions(table, new ConcurrentHashMap<>());
            decisions = known;
        }
        Query query = new Query(principals, host, resource, operation);
        Boolean allowed = known.allowed().get(query);
        if (allowed == null) {
            allowed = AclTable.allows(table.decide(principals, host, resource.type(), resource.name(), operation));
            if (principals.stream().mapToInt(String::length).sum()
                            + resource.name().length()
                    <= NAME_LENGTH_MAX) {
                known.allowed().put(query, allowed);
            }
        }
        return allowed;
    }

    int size() {
        return decisions.allowed().size();
    }
}
