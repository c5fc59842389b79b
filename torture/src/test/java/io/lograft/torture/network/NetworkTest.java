package io.lograft.torture.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lograft.base.Address;
import io.lograft.testkit.cluster.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nobody listens on the hosts: a refusal shows that packets go there and come back. */
@Tag("integration")
class NetworkTest {
    private static final int PORT = 9_094;

    private Network network;
    private Host one;
    private Host two;
    private Host three;

    @BeforeEach
    void makeHosts() throws IOException {
        String obstacle = Network.obstacle();
        if ("required".equals(System.getenv("LOGRAFT_HOSTS"))) {
            assertNull(obstacle);
        }
        assumeTrue(obstacle == null, obstacle);
        network = Network.make();
        one = network.of(1);
        two = network.of(2);
        three = network.of(3);
    }

    @AfterEach
    void removeThem() throws IOException {
        if (network != null) {
            network.close();
        }
    }

    private enum Answer {
        ACCEPTED,
        REFUSED,
        NONE
    }

    private static Answer connect(Host from, Host to, int port) throws Exception {
        String knock = "exec 2>/dev/null 3<>/dev/tcp/" + to.address() + "/" + port;
        Process process = new ProcessBuilder(from.command(List.of("timeout", "2", "bash", "-c", knock))).start();
        return switch (process.waitFor()) {
            case 0 -> Answer.ACCEPTED;
            case 1 -> Answer.REFUSED;
            default -> Answer.NONE;
        };
    }

    @Test
    void hostsReachEachOtherAndTheHarness() throws Exception {
        assertEquals(Answer.REFUSED, connect(one, two, PORT));
        assertEquals(Answer.REFUSED, connect(network.harness(), three, PORT));
        try (ServerSocket server =
                new ServerSocket(0, 5, InetAddress.getByName(network.harness().address()))) {
            assertEquals(Answer.ACCEPTED, connect(one, network.harness(), server.getLocalPort()));
        }
    }

    @Test
    void aHostIsCutFromSomeAndNotFromOthers() throws Exception {
        network.cut(Traffic.between(one, two));
        assertEquals(Answer.NONE, connect(one, two, PORT));
        assertEquals(Answer.NONE, connect(two, one, PORT));
        assertEquals(Answer.REFUSED, connect(one, three, PORT));
        assertEquals(Answer.REFUSED, connect(network.harness(), one, PORT));
        network.heal();
        assertEquals(Answer.REFUSED, connect(one, two, PORT));
    }

    @Test
    void oneWayIsCutAndTheOtherIsNot() throws Exception {
        try (ServerSocket server =
                new ServerSocket(0, 5, InetAddress.getByName(network.harness().address()))) {
            network.cut(Traffic.from(List.of(network.harness()), List.of(one)));
            server.setSoTimeout(10_000);
            Answer answer = connect(one, network.harness(), server.getLocalPort());
            assertEquals(Answer.NONE, answer, "the answer is lost, the question is not");
            assertEquals(Answer.NONE, connect(network.harness(), one, PORT));
        }
    }

    @Test
    void connectionsAreReset() throws Exception {
        try (ServerSocket server =
                new ServerSocket(0, 5, InetAddress.getByName(network.harness().address()))) {
            network.reset(100, Traffic.between(one, network.harness()));
            assertEquals(Answer.REFUSED, connect(one, network.harness(), server.getLocalPort()));
            assertEquals(Answer.ACCEPTED, connect(two, network.harness(), server.getLocalPort()));
        }
    }

    @Test
    void aConnectionIsForgottenByOneSideAlone() throws Exception {
        try (ServerSocket server =
                new ServerSocket(0, 5, InetAddress.getByName(network.harness().address()))) {
            String read = "exec 3<>/dev/tcp/" + network.harness().address() + "/" + server.getLocalPort() + "; cat <&3";
            Process reader = new ProcessBuilder(one.command(List.of("bash", "-c", read))).start();
            try (Socket connection = server.accept()) {
                network.forgetConnections(one);
                assertNotEquals(0, reader.waitFor(), "its connection was aborted");
                connection.setSoTimeout(200);
                assertThrows(
                        SocketTimeoutException.class,
                        () -> connection.getInputStream().read(),
                        "this side was not told");
            }
        }
    }

    @Test
    void linksAreHealedOneByOne() throws Exception {
        network.cut(Traffic.between(one, two));
        network.cut(Traffic.between(one, three));
        network.heal(Traffic.between(one, two));
        assertEquals(Answer.REFUSED, connect(one, two, PORT));
        assertEquals(Answer.NONE, connect(one, three, PORT));
    }

    @Test
    void aRelayedConnectionStaysInOrderWhateverItsDelay() throws Exception {
        Process server = new ProcessBuilder(two.command(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Echo.class.getName(),
                        Integer.toString(PORT))))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertEquals("listens", server.inputReader().readLine());
        network.relayTo(new Address(two.address(), PORT));
        network.delay(5, 5);
        String talk = "exec 3<>/dev/tcp/" + two.address() + "/" + PORT
                + "; (for i in $(seq 200); do echo $i >&3; done) & head -n 200 <&3";
        Process client = new ProcessBuilder(one.command(List.of("bash", "-c", talk))).start();
        List<String> expected =
                IntStream.rangeClosed(1, 200).mapToObj(Integer::toString).toList();
        assertEquals(expected, client.inputReader().lines().toList());
        assertEquals(
                "from " + network.harness().address(), server.inputReader().readLine(), "it came through the relay");
    }

    @Test
    void aSlowHostIsThereAndIsHealed() throws Exception {
        network.slowDown(one, 256);
        network.slowDown(one, 128);
        network.lose(1, Traffic.between(one, three));
        assertEquals(Answer.REFUSED, connect(two, one, PORT));
        network.heal();
        network.heal();
        assertEquals(Answer.REFUSED, connect(two, one, PORT));
    }

    @Test
    void twoNetworksDoNotCollide() throws Exception {
        try (Network other = Network.make()) {
            Host elsewhere = other.of(1);
            assertNotEquals(one.address(), elsewhere.address());
            assertEquals(Answer.REFUSED, connect(other.harness(), elsewhere, PORT));
            assertEquals(Answer.REFUSED, connect(network.harness(), one, PORT));
        }
    }

    @Test
    void nothingIsLeft() throws Exception {
        Process process = new ProcessBuilder(one.command(List.of("sh", "-c", "echo; exec sleep 600"))).start();
        assertEquals('\n', process.getInputStream().read(), "it has entered the network");
        InetAddress harness = InetAddress.getByName(network.harness().address());
        assertNotNull(NetworkInterface.getByInetAddress(harness));
        network.close();
        assertFalse(process.isAlive() && process.waitFor() == 0, "it was killed");
        Awaitility.await().until(() -> NetworkInterface.getByInetAddress(harness) == null);
    }
}
