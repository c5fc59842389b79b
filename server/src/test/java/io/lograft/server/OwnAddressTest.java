package io.lograft.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Address;
import io.lograft.base.real.AddressProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

final class OwnAddressTest {
    @Test
    void whatClientsWouldMeetIsSaid() throws IOException {
        Address address;
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            address = new Address("127.0.0.1", port.getLocalPort());
            assertSays(address, "which is reachable; only clients on this machine can use it");
        }
        assertSays(address, "connections are refused. If the same is true for clients");
        assertSays(new Address("no-such-host.invalid", 9092), "does not resolve");
    }

    private static void assertSays(Address address, String words) {
        String said = OwnAddress.described(AddressProbe.of(address, 1_000));
        assertTrue(said.contains(words), said);
    }
}
