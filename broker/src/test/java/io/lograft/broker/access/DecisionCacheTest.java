package io.lograft.broker.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.metadata.image.AclTable;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DecisionCacheTest {
    private static final AclOperation WRITE = AclOperation.ACL_OPERATION_WRITE;
    private static final Acl GRANT = Acl.newBuilder()
            .setPrincipal("User:alice")
            .setHost("10.0.0.1")
            .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
            .setResourceName("orders")
            .setPatternType(AclPatternType.ACL_PATTERN_TYPE_LITERAL)
            .setOperation(WRITE)
            .setPermission(AclPermission.ACL_PERMISSION_ALLOW)
            .build();

    private final DecisionCache cache = new DecisionCache();
    private final AclTable table = AclTable.EMPTY.plus(GRANT);

    private static NamedResource topic(String name) {
        return new NamedResource(AclResourceType.ACL_RESOURCE_TYPE_TOPIC, name);
    }

    @Test
    void aDecisionHoldsOnlyForItsQuestionAndTable() {
        assertTrue(cache.allows(table, List.of("User:alice"), "10.0.0.1", topic("orders"), WRITE));
        assertFalse(cache.allows(table, List.of("User:bob"), "10.0.0.1", topic("orders"), WRITE));
        assertFalse(cache.allows(table, List.of("User:alice"), "10.0.0.2", topic("orders"), WRITE));
        assertFalse(cache.allows(table, List.of("User:alice"), "10.0.0.1", topic("payments"), WRITE));
        assertFalse(cache.allows(
                table, List.of("User:alice"), "10.0.0.1", topic("orders"), AclOperation.ACL_OPERATION_READ));
        assertFalse(cache.allows(table.minus(GRANT), List.of("User:alice"), "10.0.0.1", topic("orders"), WRITE));
    }

    @Test
    void clientsCannotGrowIt() {
        cache.allows(table, List.of("User:bob"), "10.0.0.1", topic("x".repeat(1_000)), WRITE);
        assertEquals(0, cache.size());
        for (int i = 0; i <= DecisionCache.ENTRIES_MAX; i++) {
            cache.allows(table, List.of("User:bob"), "10.0.0.1", topic("t" + i), WRITE);
        }
        assertEquals(1, cache.size());
    }
}
