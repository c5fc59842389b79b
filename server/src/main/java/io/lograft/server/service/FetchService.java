package io.lograft.server.service;

import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.request.Caller;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.FetchResponse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Accepts fetch streams. Thread-safe. */
@NullMarked
final class FetchService {
    private final BrokerApi broker;

    private final Map<EventLoop, FetchScheduler> schedulers = new ConcurrentHashMap<>();

    FetchService(BrokerApi broker) {
        this.broker = broker;
    }

    LinkHandler<FetchRequest> accept(Link<FetchResponse> link, Caller caller, EventLoop loop) {
        FetchScheduler scheduler = schedulers.computeIfAbsent(
                loop, own -> new FetchScheduler(own, broker.memory().fetchers()));
        return new FetchStream(broker, caller, scheduler, link, loop);
    }
}
