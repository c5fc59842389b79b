package io.lograft.torture.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.testkit.cluster.Host;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrafficTest {
    private static final Host ONE = new NamedHost("1.1.1.1");
    private static final Host TWO = new NamedHost("2.2.2.2");
    private static final Host THREE = new NamedHost("3.3.3.3");

    private record NamedHost(String address) implements Host {
        @Override
        public List<String> command(List<String> words) {
            return words;
        }

        @Override
        public boolean isFree(int port) {
            return true;
        }
    }

    @Test
    void betweenIsBothWaysAndNotAmongTheOthers() {
        assertEquals(
                List.of(
                        "ip saddr { 1.1.1.1 } ip daddr { 2.2.2.2, 3.3.3.3 }",
                        "ip saddr { 2.2.2.2, 3.3.3.3 } ip daddr { 1.1.1.1 }"),
                Traffic.between(ONE, List.of(TWO, THREE)).matches());
    }
}
