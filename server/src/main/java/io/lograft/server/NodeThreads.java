package io.lograft.server;

import io.lograft.base.Clock;
import io.lograft.base.FatalHandler;
import io.lograft.base.real.LoopThread;
import io.lograft.client.grpc.NettyLoops;

/**
 * The threads of a node that run loops; the disks' own belong to the log store, Raft's to Ratis. See docs/design/threads.md for
 * what each may do.
 *
 * @param data own connections and partitions
 * @param control carries the connections of heartbeats
 * @param http serves the HTTP port
 * @param intake builds images and runs the bridge
 * @param liveness sends heartbeats
 * @param controller decides, while this node is the active controller
 * @param feed encodes metadata for brokers
 * @param planner works out who should hold and lead what, when somebody asks
 * @param background runs the work of features, such as cluster links and backups
 */
record NodeThreads(
        NettyLoops data,
        NettyLoops control,
        NettyLoops http,
        LoopThread intake,
        LoopThread liveness,
        LoopThread controller,
        LoopThread feed,
        LoopThread planner,
        LoopThread background) {
    private static final long CLOSE_MS = 500;

    static NodeThreads start(int dataLoops, Clock clock, FatalHandler fatal) {
        return new NodeThreads(
                new NettyLoops("data", dataLoops, clock, fatal),
                new NettyLoops("control", 1, clock, fatal),
                new NettyLoops("http", 1, clock, fatal),
                new LoopThread("intake", clock, fatal),
                new LoopThread("liveness", clock, fatal),
                new LoopThread("controller", clock, fatal),
                new LoopThread("feed", clock, fatal),
                new LoopThread("planner", clock, fatal),
                new LoopThread("features", clock, fatal));
    }

    void stop() {
        controller.closeWithin(CLOSE_MS);
        feed.closeWithin(CLOSE_MS);
        planner.closeWithin(CLOSE_MS);
        background.closeWithin(CLOSE_MS);
        liveness.closeWithin(CLOSE_MS);
        intake.closeWithin(CLOSE_MS);
        http.close();
        data.close();
        control.close();
    }
}
