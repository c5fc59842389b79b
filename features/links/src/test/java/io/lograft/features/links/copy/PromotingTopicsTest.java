package io.lograft.features.links.copy;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class PromotingTopicsTest {
    @Test
    void onlyTheNamedTopicsAreHeldAndNotForEver() {
        PromotingTopics topics = new PromotingTopics();
        topics.add(List.of("orders"), 0);
        topics.add(List.of(), 5_000);
        assertTrue(topics.contains("orders", 9_999));
        assertFalse(topics.contains("payments", 9_999));
        assertFalse(topics.contains("orders", 10_000));
    }
}
