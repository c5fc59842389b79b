package io.lograft.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Hands out free loopback ports. Each JVM reserves a block by listening on its first port, so parallel JVMs never get the same ports. The
 * blocks lie below the ephemeral range, where an outgoing connection could take the port of a stopped node. A port is handed out again only
 * after the rest of the block has been. Thread-safe.
 */
@NullMarked
public final class FreePorts {
    /** The distance between the first ports of two nodes, as in {@code lograft up}. */
    public static final int PER_NODE = 10;

    private static final int FIRST = 11_000;
    private static final int END = 31_000;
    private static final int BLOCK = 500;

    private static @Nullable ServerSocket reservation;
    private static int next = 1;

    private FreePorts() {}

    /** Returns this many distinct ports. */
    public static List<Integer> of(int count) {
        int first = consecutive(count);
        return IntStream.range(first, first + count).boxed().toList();
    }

    public static int one() {
        return consecutive(1);
    }

    /** Returns the base port of a cluster with up to this many nodes. All {@link #PER_NODE} ports of each node are free. */
    public static int base(int nodes) {
        return consecutive(nodes * PER_NODE);
    }

    public static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    private static synchronized int consecutive(int count) {
        if (reservation == null) {
            reservation = reserveBlock();
        }
        int block = reservation.getLocalPort();
        for (int tried = 0; tried < BLOCK; tried++) {
            int offset = 1 + (next - 1 + tried) % (BLOCK - 1);
            int first = block + offset;
            if (offset + count <= BLOCK && IntStream.range(first, first + count).allMatch(FreePorts::isFree)) {
                next = offset + count;
                return first;
            }
        }
        throw new IllegalStateException("no " + count + " consecutive ports are free between " + block + " and "
                + (block + BLOCK) + "; stop the processes that earlier tests left there");
    }

    private static ServerSocket reserveBlock() {
        IOException last = null;
        for (int block = FIRST; block < END; block += BLOCK) {
            try {
                return new ServerSocket(block, 1, InetAddress.getLoopbackAddress());
            } catch (IOException reserved) {
                last = reserved;
            }
        }
        throw new IllegalStateException(
                "every block of ports between " + FIRST + " and " + END + " is reserved; run fewer test JVMs at once",
                last);
    }
}
