package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/** Free ports. Each test JVM reserves a block by listening on its first port, so parallel JVMs never pick the same ones. */
final class FreePorts {
    private static final int FIRST = 23_000;
    private static final int LAST = 31_000;
    private static final int BLOCK = 500;
    private static final int STEP = 50;
    private static final int PORTS_PER_NODE = 10;
    private static final int PORTS_USED = 4;
    private static final int DEFAULT = 9092;
    private static final int DEFAULT_NODES = 3;

    private static ServerSocket reservation;

    private FreePorts() {}

    /** A base port for a local cluster, below the range that systems take ephemeral ports from. */
    static synchronized int base(int nodes) {
        if (reservation == null) {
            reservation = reserveBlock();
        }
        int block = reservation.getLocalPort();
        for (int base = block + STEP; base < block + BLOCK; base += STEP) {
            if (taken(base, nodes).isEmpty()) {
                return base;
            }
        }
        throw new IllegalStateException("no free ports between " + block + " and " + (block + BLOCK));
    }

    private static ServerSocket reserveBlock() {
        IOException last = null;
        for (int block = FIRST; block < LAST; block += BLOCK) {
            try {
                return new ServerSocket(block, 1, InetAddress.getByName("127.0.0.1"));
            } catch (IOException reserved) {
                last = reserved;
            }
        }
        throw new IllegalStateException(
                "every block of ports between " + FIRST + " and " + LAST + " is reserved", last);
    }

    /** Fails if the ports are taken that a local cluster has where nobody says otherwise. */
    static void requireDefaults() {
        List<Integer> taken = taken(DEFAULT, DEFAULT_NODES);
        assertTrue(
                taken.isEmpty(),
                "the commands in the documents use ports " + DEFAULT
                        + " and following, and something on this machine listens"
                        + " on " + taken
                        + "; stop it (a local cluster of yours? ./lograft down) and run the tests again");
    }

    /** Which ports of a local cluster somebody listens on. */
    static List<Integer> taken(int basePort, int nodes) {
        List<Integer> taken = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            for (int port = 0; port < PORTS_USED; port++) {
                int candidate = basePort + PORTS_PER_NODE * node + port;
                if (isTaken(candidate)) {
                    taken.add(candidate);
                }
            }
        }
        return taken;
    }

    private static boolean isTaken(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port));
            return false;
        } catch (IOException inUse) {
            return true;
        }
    }
}
