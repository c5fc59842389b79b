package io.lograft.torture.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.torture.scenario.harness.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScenariosTest {
    @Test
    void aRowStandsForAllThatShowIt() {
        assertEquals(List.of("power-cut", "unsynced-loss"), names(Scenarios.find("M18")));
    }

    @Test
    void aRowKeepsWhatCanBeDoneToAnyBroker() {
        assertEquals(List.of("power-cut"), names(Scenarios.findForAnyBroker("M18")));
        assertEquals(List.of("all-nodes"), names(Scenarios.findForAnyBroker("M05")));
        assertEquals(List.of(), names(Scenarios.findForAnyBroker("M03")));
        assertEquals(List.of(), names(Scenarios.findForAnyBroker("unsynced-loss")));
    }

    private static List<String> names(List<Scenario> scenarios) {
        return scenarios.stream().map(Scenario::name).toList();
    }
}
