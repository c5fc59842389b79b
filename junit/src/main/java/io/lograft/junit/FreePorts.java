package io.lograft.junit;

import io.lograft.server.grpc.PortUnavailableException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds unused loopback ports. They lie below the ephemeral range of Linux, macOS and Windows: an outgoing connection,
 * even one between the brokers, could take an ephemeral port before its broker binds it or while that broker is stopped.
 */
final class FreePorts {
    private static final int FIRST = 20_000;
    private static final int COUNT = 12_000;

    private FreePorts() {}

    /** Returns distinct ports. Another process may bind one first; see {@link #wasTaken}. */
    static List<Integer> find(int count) throws IOException {
        List<Integer> ports = new ArrayList<>();
        int start = ThreadLocalRandom.current().nextInt(COUNT);
        for (int i = 0; i < COUNT && ports.size() < count; i++) {
            int port = FIRST + (start + i) % COUNT;
            if (isFree(port)) {
                ports.add(port);
            }
        }
        if (ports.size() < count) {
            throw new IOException("only " + ports.size() + " ports from " + FIRST + " to " + (FIRST + COUNT - 1)
                    + " are free, and " + count + " are needed");
        }
        return ports;
    }

    /** Whether a start failed because one of its ports, the Raft port included, was in use. */
    static boolean wasTaken(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof PortUnavailableException || cause instanceof BindException) {
                return true;
            }
        }
        return false;
    }

    private static boolean isFree(int port) throws IOException {
        try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
            return probe.isBound();
        } catch (BindException taken) {
            return false;
        }
    }
}
