package io.lograft.features.links.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LinkProblemsTest {
    @Test
    void aLinkThatCopiesNothingIsAProblem() {
        Map<String, LinkSample.Lag> behind = Map.of("t", new LinkSample.Lag(0, 61_000, true));
        LinkProblems problems = new LinkProblems(
                () -> List.of(
                        new LinkSample("well", false, Map.of(), 0, List.of(), 9, 0),
                        new LinkSample("a", true, behind, 0, List.of(), 0, 0),
                        new LinkSample("b", false, behind, 0, List.of(), 0, 5),
                        new LinkSample("c", false, Map.of(), 0, List.of("no topic"), 0, 0)),
                new SimNode(new SimScheduler(1), "node").clock());
        assertEquals(
                List.of(
                        "link-paused DEGRADED",
                        "link-records-missed DEGRADED",
                        "link-behind DEGRADED",
                        "link-problem DEGRADED"),
                problems.look()
                        .map(finding -> finding.kind() + " " + finding.severity())
                        .toList());
    }
}
