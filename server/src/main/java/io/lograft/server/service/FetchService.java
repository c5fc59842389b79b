package io.lograft.server.service;

import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Peer;
import io.lograft.base.StreamAcceptor;
import io.lograft.dataplane.DataPlane;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.FetchResponse;
import io.lograft.server.memory.NodeMemory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Accepts fetch streams. Thread-safe. */
public final class FetchService implements StreamAcceptor<FetchRequest, FetchResponse> {
    private final DataPlane dataPlane;
    private final LeaderHints hints;
    private final RequestListener listener;
    private final NodeMemory memory;
    private final AtomicInteger streams = new AtomicInteger();
    private final Map<EventLoop, FetchScheduler> schedulers = new ConcurrentHashMap<>();

    public FetchService(DataPlane dataPlane, LeaderHints hints, NodeMemory memory, RequestListener listener) {
        this.memory = memory;
        this.dataPlane = dataPlane;
        this.hints = hints;
        this.listener = listener;
    }

    @Override
    public LinkHandler<FetchRequest> accept(Link<FetchResponse> link, Peer peer, EventLoop loop) {
        FetchScheduler scheduler = schedulers.computeIfAbsent(loop, own -> new FetchScheduler(own, streams));
        return new FetchStream(dataPlane, hints, memory, scheduler, listener, link, loop);
    }
}
