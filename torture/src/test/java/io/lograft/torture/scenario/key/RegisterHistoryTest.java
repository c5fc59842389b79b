package io.lograft.torture.scenario.key;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.torture.scenario.key.RegisterHistory.Call;
import io.lograft.torture.scenario.key.RegisterHistory.Stored;
import java.util.List;
import org.junit.jupiter.api.Test;

class RegisterHistoryTest {
    private static final Call FIRST = new Call(0, 10, "a", -1, 0, true);
    private static final Stored A = new Stored(0, "a");
    private static final Stored B = new Stored(1, "b");

    @Test
    void overlappingCallsMaySeeEitherValue() {
        assertEquals(
                List.of(),
                violations(
                        List.of(A, B),
                        new Call(1, 2, null, -1, -1, false),
                        new Call(3, 4, "c", -1, 0, false),
                        new Call(5, 6, "b", 0, RegisterHistory.UNKNOWN, false)));
    }

    @Test
    void eachAnomalyIsFound() {
        assertFound("not in the log", violations(List.of()));
        assertFound("duplicate", violations(List.of(A, new Stored(1, "a"))));
        assertFound("follows offset 0", violations(List.of(A, B), new Call(0, 10, "b", -1, 1, true)));
        assertFound("follows offset 0", violations(List.of(A, B), new Call(0, 10, "b", 0, -1, false)));
        assertFound("stale", violations(List.of(A), new Call(11, 12, null, -1, -1, false)));
        assertFound("not written by then", violations(List.of(A), new Call(-2, -1, null, 0, 0, false)));
        assertFound("condition held", violations(List.of(A), new Call(11, 12, "b", 0, 0, false)));
    }

    private static void assertFound(String text, List<String> violations) {
        assertTrue(violations.stream().anyMatch(violation -> violation.contains(text)), violations::toString);
    }

    private static List<String> violations(List<Stored> log, Call... others) {
        RegisterHistory history = new RegisterHistory();
        history.add(FIRST);
        List.of(others).forEach(history::add);
        return history.violations(log);
    }
}
