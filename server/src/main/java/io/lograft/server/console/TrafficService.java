package io.lograft.server.console;

import io.lograft.base.CallAcceptor;
import io.lograft.base.CallReply;
import io.lograft.base.EventLoop;
import io.lograft.base.Peer;
import io.lograft.dataplane.api.DataPlaneMetrics;
import io.lograft.proto.internal.v1.TrafficRequest;
import io.lograft.proto.internal.v1.TrafficResponse;

/** Tells the consoles of all nodes this broker's traffic. For the node port only. Thread-safe. */
public record TrafficService(DataPlaneMetrics totals) implements CallAcceptor<TrafficRequest, TrafficResponse> {
    @Override
    public void accept(TrafficRequest request, Peer peer, EventLoop loop, CallReply<TrafficResponse> reply) {
        reply.reply(TrafficResponse.newBuilder()
                .setProducedBytes(totals.producedBytes())
                .setProducedRecords(totals.producedRecords())
                .setFetchedBytes(totals.fetchedBytes())
                .setFetchedRecords(totals.fetchedRecords())
                .build());
    }
}
