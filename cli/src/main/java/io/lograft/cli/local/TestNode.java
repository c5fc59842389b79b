package io.lograft.cli.local;

import io.lograft.base.Address;
import java.io.IOException;
import java.io.PrintStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The ports and the temporary directory of {@code lograft dev --free-ports}, which reports them once its node is ready. */
@NullMarked
public final class TestNode {
    /** Below the ephemeral ports of Linux, macOS and Windows, which an outgoing connection could take before the node binds them. */
    private static final int FIRST_PORT = 20_000;

    private static final int BLOCKS = 2_400;

    /** A block has a guard port, and then these. */
    private static final List<String> PORTS = List.of("client", "node", "raft", "http");

    private static final String HOST = "127.0.0.1";
    private static final long POLL_MS = 20;

    /** Stays bound, so that a node that starts at the same moment does not choose the same block. */
    private final ServerSocket guard;

    private final @Nullable Path directory;

    private TestNode(ServerSocket guard, @Nullable Path directory) {
        this.guard = guard;
        this.directory = directory;
    }

    /** Without {@code temporary}, the node's options name its directory. */
    public static TestNode reserve(boolean temporary) throws IOException {
        int start = ThreadLocalRandom.current().nextInt(BLOCKS);
        for (int i = 0; i < BLOCKS; i++) {
            ServerSocket guard = tryReserve(FIRST_PORT + (start + i) % BLOCKS * (1 + PORTS.size()));
            if (guard != null) {
                return new TestNode(guard, temporary ? newDirectory() : null);
            }
        }
        throw new IOException("no " + (1 + PORTS.size()) + " consecutive ports from " + FIRST_PORT + " to "
                + (FIRST_PORT + BLOCKS * (1 + PORTS.size()) - 1) + " are free; stop nodes that are no longer used");
    }

    private static Path newDirectory() throws IOException {
        Path created = Files.createTempDirectory("lograft-dev-");
        // For a node that refuses its options, and so never stops.
        created.toFile().deleteOnExit();
        return created;
    }

    private static @Nullable ServerSocket tryReserve(int guardPort) throws IOException {
        InetAddress host = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        ServerSocket guard = null;
        try {
            guard = new ServerSocket(guardPort, 1, host);
            for (int i = 1; i <= PORTS.size(); i++) {
                new ServerSocket(guardPort + i, 1, host).close();
            }
            return guard;
        } catch (BindException taken) {
            if (guard != null) {
                guard.close();
            }
            return null;
        }
    }

    private int port(String name) {
        return guard.getLocalPort() + 1 + PORTS.indexOf(name);
    }

    /** As {@code name=value}. */
    public List<String> options() {
        return Stream.concat(
                        PORTS.stream().map(name -> name + ".port=" + port(name)),
                        Stream.ofNullable(directory).map(path -> "data.dir=" + path))
                .toList();
    }

    /** Prints one line of JSON once the node serves clients. Returns at once. */
    public void reportWhenReady(PrintStream out) {
        Thread waiting = new Thread(
                () -> {
                    while (!isReady()) {
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
                    }
                    out.println(report());
                    out.flush();
                },
                "report-ports");
        waiting.setDaemon(true);
        waiting.start();
    }

    private boolean isReady() {
        try {
            return NodePage.get(new Address(HOST, port("http")), "/health/ready", 0, 1_000)
                    .isOk();
        } catch (IOException notYet) {
            return false;
        }
    }

    private String report() {
        return PORTS.stream()
                .map(name -> "\"" + name + "Port\":" + port(name))
                .collect(Collectors.joining(
                        ",",
                        "{\"address\":\"" + HOST + ":" + port("client") + "\",",
                        ",\"pid\":" + ProcessHandle.current().pid() + "}"));
    }

    /** After the node has stopped. */
    public void remove() {
        try {
            guard.close();
            if (directory != null) {
                LocalCluster.deleteTree(directory);
            }
        } catch (IOException failed) {
            System.err.println("lograft dev: " + directory + " was not deleted (" + failed + "); delete it yourself");
        }
    }
}
