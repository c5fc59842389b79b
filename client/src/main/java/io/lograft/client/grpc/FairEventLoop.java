package io.lograft.client.grpc;

import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Gives tasks as much time as the sockets took before them, up to a second. gRPC writes responses in tasks, so with a fixed quantum a loop with many busy
 * connections would keep reading requests and hardly respond.
 */
@NullMarked
class FairEventLoop extends SingleThreadIoEventLoop {
    /** The time for tasks between two polls of few sockets, such as the heartbeats'. Netty's default of one second is a whole session timeout. */
    private static final long TASK_QUANTUM_MS = 10;

    private static final long TASKS_NS_MAX = TimeUnit.SECONDS.toNanos(1);

    private int readySockets;
    private long ioNs;

    FairEventLoop(IoEventLoopGroup parent, Executor executor, IoHandlerFactory io) {
        super(parent, executor, io, Integer.MAX_VALUE, RejectedExecutionHandlers.reject(), TASK_QUANTUM_MS);
    }

    @Override
    protected int runIo() {
        long startNs = ticker().nanoTime();
        readySockets = super.runIo();
        ioNs = Math.min(ticker().nanoTime() - startNs, TASKS_NS_MAX);
        return readySockets;
    }

    /** The poll's time includes its wait, so each socket earns one quantum at most. */
    @Override
    protected boolean runAllTasks(long quantumNs) {
        return super.runAllTasks(Math.max(quantumNs, Math.min(ioNs, readySockets * quantumNs)));
    }
}
