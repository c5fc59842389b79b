package io.lograft.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class FreePortsTest {
    @Test
    void portsThatNobodyHasBoundYetAreNotHandedOutTwice() {
        List<Integer> ports = new ArrayList<>(FreePorts.of(100));
        ports.addAll(FreePorts.of(100));

        assertEquals(200, Set.copyOf(ports).size());
    }

    @Test
    void aPortInUseIsSkippedWhenTheBlockIsReused() throws IOException {
        try (ServerSocket taken = new ServerSocket(FreePorts.one(), 1, InetAddress.getLoopbackAddress())) {
            assertFalse(wholeBlock().contains(taken.getLocalPort()));
        }
    }

    @Test
    void anotherJvmGetsOtherPorts() throws IOException {
        Set<Integer> ours = wholeBlock();

        int theirs = Integer.parseInt(
                Commands.run(new ProcessBuilder(ChildProcess.java(List.of(), PrintPort.class, List.of())), "")
                        .strip());

        assertFalse(ours.contains(theirs), theirs + " is in this JVM's block");
    }

    @Test
    void morePortsThanABlockHasAreRefused() {
        var refusal = assertThrows(IllegalStateException.class, () -> FreePorts.of(500));

        assertTrue(refusal.getMessage().startsWith("no 500 consecutive ports"), refusal.getMessage());
    }

    private static Set<Integer> wholeBlock() {
        Set<Integer> ports = new HashSet<>();
        for (int i = 0; i < 500; i++) {
            ports.add(FreePorts.one());
        }
        return ports;
    }

    static final class PrintPort {
        private PrintPort() {}

        public static void main(String[] arguments) {
            System.out.println(FreePorts.one());
        }
    }
}
