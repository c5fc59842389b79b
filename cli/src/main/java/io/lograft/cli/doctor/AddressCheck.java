package io.lograft.cli.doctor;

import io.lograft.base.Address;
import io.lograft.base.real.AddressProbe;

/** Addresses as a program on this machine meets them. */
final class AddressCheck {
    private static final int TIMEOUT_MS = 3_000;

    private AddressCheck() {}

    /**
     * Where clients are sent for a broker: any of them may have connected by another address, and learns this one from the
     * first answer.
     *
     * @param fromAfar whether this machine is not the broker's, as far as the address tells by which it was reached
     */
    static Finding advertised(String check, Address address, boolean fromAfar) {
        AddressProbe probe = AddressProbe.of(address, TIMEOUT_MS);
        String fix = "set advertised.host of that node to a name or address that clients reach, and restart it";
        if (!probe.answers()) {
            return Finding.fail(check, "clients are sent to " + address + ", where " + probe.problem(), fix);
        }
        if (probe.isLoopback() && fromAfar) {
            return Finding.fail(check, "clients are sent to " + address + ", which is their own machine", fix);
        }
        return Finding.pass(check, "clients are sent to " + address + " " + probe.resolved() + ", which is reachable");
    }

    /** A node that shall be asked first. */
    static Finding bootstrap(Address address) {
        AddressProbe probe = AddressProbe.of(address, TIMEOUT_MS);
        String check = "address " + address;
        return probe.answers()
                ? Finding.pass(check, "reachable at " + probe.resolved())
                : Finding.warn(check, probe.problem(), "is the node running? is the port open in the firewall?");
    }
}
