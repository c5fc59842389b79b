package io.lograft.bench.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class OutageTest {
    private static List<Integer> round(int controller) {
        return IntStream.range(3, 6)
                .mapToObj(pair -> Outage.victim(controller, pair))
                .toList();
    }

    @Test
    void eachNodeFailsOnceInARoundAndTheControllerLast() {
        assertEquals(List.of(2, 3, 1), round(1));
        assertEquals(List.of(3, 1, 2), round(2));
        assertEquals(List.of(1, 2, 3), round(3));
    }

    @Test
    void theStalledDiskIsNeitherTheControllersNorTheLeaders() {
        for (int controller = 1; controller <= 3; controller++) {
            for (int leader = 1; leader <= 3; leader++) {
                assertFalse(List.of(controller, leader).contains(Outage.follower(controller, leader)));
            }
        }
    }
}
