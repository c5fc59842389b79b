package io.lograft.metadata.ratis;

import io.lograft.base.Address;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Stands before servers of this machine, and can do to their connections what a long outage does: they stay open, and nothing
 * comes through any more. New ones work.
 */
final class DeafRelay implements Closeable {
    private static final String HOST = "127.0.0.1";

    private final List<Closeable> sockets = new CopyOnWriteArrayList<>();
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

    private volatile long delayMs;

    private static final class Connection {
        private final int port;
        private volatile boolean deaf;

        Connection(int port) {
            this.port = port;
        }
    }

    /** Where others reach the server at this port of 127.0.0.1 from now on. */
    Address before(int port) {
        try {
            ServerSocket listener = new ServerSocket(0, 50, InetAddress.getByName(HOST));
            sockets.add(listener);
            start(() -> accept(listener, port));
            return new Address(HOST, listener.getLocalPort());
        } catch (IOException taken) {
            throw new UncheckedIOException(taken);
        }
    }

    /** The connections to this port of the relay now carry nothing any more. */
    void deafen(int port) {
        connections.stream().filter(each -> each.port == port).forEach(each -> each.deaf = true);
    }

    long openConnectionsTo(int port) {
        return connections.stream().filter(each -> each.port == port).count();
    }

    /** New connections are accepted at once, but reach their server only after this time. */
    void delayHandshakes(long ms) {
        delayMs = ms;
    }

    private void accept(ServerSocket listener, int port) throws IOException {
        while (true) {
            Socket from = listener.accept();
            sockets.add(from);
            Socket to = new Socket();
            sockets.add(to);
            Connection connection = new Connection(listener.getLocalPort());
            connections.add(connection);
            CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS)
                    .execute(() -> start(() -> {
                        to.connect(new InetSocketAddress("127.0.0.1", port));
                        start(() -> pump(to, from, connection));
                        pump(from, to, connection);
                    }));
        }
    }

    private void pump(Socket from, Socket to, Connection connection) throws IOException {
        byte[] bytes = new byte[8 << 10];
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int read = in.read(bytes); read >= 0; read = in.read(bytes)) {
                if (!connection.deaf) {
                    out.write(bytes, 0, read);
                }
            }
        } finally {
            connections.remove(connection);
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void start(Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException ended) {
                        // One of the two sides has closed its socket, which ends the other one's too.
                    }
                },
                "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        for (Closeable socket : sockets) {
            socket.close();
        }
    }
}
