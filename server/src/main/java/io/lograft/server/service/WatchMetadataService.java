package io.lograft.server.service;

import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Peer;
import io.lograft.base.StreamAcceptor;
import io.lograft.proto.v1.WatchMetadataRequest;
import io.lograft.proto.v1.WatchMetadataResponse;
import io.lograft.server.bridge.MetadataView;
import io.lograft.server.memory.NodeMemory;

/** Accepts metadata watches. Thread-safe. */
public final class WatchMetadataService implements StreamAcceptor<WatchMetadataRequest, WatchMetadataResponse> {
    private final MetadataView view;
    private final BrokerAddresses addresses;
    private final NodeMemory memory;

    public WatchMetadataService(MetadataView view, BrokerAddresses addresses, NodeMemory memory) {
        this.memory = memory;
        this.view = view;
        this.addresses = addresses;
    }

    @Override
    public LinkHandler<WatchMetadataRequest> accept(Link<WatchMetadataResponse> link, Peer peer, EventLoop loop) {
        return new MetadataWatchStream(view, addresses, memory, link, loop);
    }
}
