package io.lograft.server.service;

import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Peer;
import io.lograft.base.StreamAcceptor;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.proto.v1.JoinRequest;
import io.lograft.proto.v1.JoinResponse;

/** Accepts the streams of groups' members. Thread-safe. */
final class JoinGroupService implements StreamAcceptor<JoinRequest, JoinResponse> {
    private final GroupCoordinator coordinator;
    private final GroupMessages messages;
    private final CoordinatorHints hints;
    private final RequestListener listener;
    private final boolean forGateways;

    JoinGroupService(
            GroupCoordinator coordinator,
            GroupMessages messages,
            CoordinatorHints hints,
            RequestListener listener,
            boolean forGateways) {
        this.forGateways = forGateways;
        this.coordinator = coordinator;
        this.messages = messages;
        this.hints = hints;
        this.listener = listener;
    }

    @Override
    public LinkHandler<JoinRequest> accept(Link<JoinResponse> link, Peer peer, EventLoop loop) {
        return new JoinStream(
                new JoinStream.Caller(link, peer, loop, forGateways), coordinator, messages, hints, listener);
    }
}
