package io.lograft.server;

import io.lograft.base.Address;
import io.lograft.base.real.AddressProbe;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Dials the address that clients are told for this node, and logs what they would meet: whoever connects by another one
 * is sent there by the first answer. Runs on a thread of its own, once, as names may take long to resolve.
 */
final class OwnAddress {
    private static final Logger LOG = LogManager.getLogger(OwnAddress.class);
    private static final int TIMEOUT_MS = 3_000;

    private OwnAddress() {}

    /** Begins to look. */
    static void look(Address told) {
        Thread thread = new Thread(() -> report(AddressProbe.of(told, TIMEOUT_MS)), "own-address");
        thread.setDaemon(true);
        thread.start();
    }

    private static void report(AddressProbe probe) {
        if (probe.answers()) {
            LOG.info(described(probe));
        } else {
            LOG.warn(described(probe));
        }
    }

    /** For the log: what clients are told, what that is, and what to do if it does not work. */
    static String described(AddressProbe probe) {
        String told = "Clients are sent to " + probe.address();
        if (!probe.answers()) {
            return told + ", but seen from this node " + probe.problem()
                    + ". If the same is true for clients, they can bootstrap but not produce or consume:"
                    + " set advertised.host to a name or address that they reach, and advertised.port if"
                    + " the port is mapped.";
        }
        return told + " (" + String.join(", ", probe.resolved()) + "), which is reachable"
                + (probe.isLoopback() ? "; only clients on this machine can use it." : ".");
    }
}
