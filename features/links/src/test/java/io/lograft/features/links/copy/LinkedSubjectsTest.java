package io.lograft.features.links.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicId;
import io.lograft.metadata.image.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LinkedSubjectsTest {
    private final LinkedCluster cluster = new LinkedCluster();
    private final TopicId orders = cluster.mirror("orders-eu", 0);

    private LinkedSubjects subjects() {
        return new LinkedSubjects(cluster.image(), LinkedCluster.LINK);
    }

    private List<String> followed() {
        return Stream.of("orders-eu-key", "payments-value", "own-value", "address.proto")
                .filter(subjects()::isFollowed)
                .toList();
    }

    @Test
    void aSubjectBelongsToWhoeverWritesItsTopic() {
        cluster.createLocal("own", Map.of());
        assertTrue(subjects().isOfMirror("orders-eu-value"));
        assertFalse(subjects().isOfMirror("orders-eu-other"));
        assertTrue(subjects().isLocal("own-key"));
        assertFalse(subjects().isLocal("absent-key"));
        assertTrue(new LinkedSubjects(cluster.image(), "another").isLocal("orders-eu-value"));
    }

    @Test
    void afterAPromotionOnlyTheSubjectsOfMirrorsFollowTheSource() {
        cluster.createLocal("own", Map.of());
        cluster.mirror("payments", 0);
        assertEquals(List.of("orders-eu-key", "payments-value", "address.proto"), followed());
        cluster.promote(orders, 0);
        assertEquals(List.of("payments-value"), followed());
    }

    @Test
    void versionsAreMarkedOnlyFromFeatureLevelTen() {
        assertNotEquals(0, subjects().mark());
        assertEquals(
                0,
                new LinkedSubjects(new LinkedCluster(new FeatureLevel(9, "0.2.0")).image(), LinkedCluster.LINK).mark());
    }
}
