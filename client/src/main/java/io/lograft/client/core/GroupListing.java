package io.lograft.client.core;

import io.lograft.base.Address;
import io.lograft.base.Backoff;
import io.lograft.base.CallHandler;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.GroupSummary;
import io.lograft.proto.v1.ListGroupsRequest;
import io.lograft.proto.v1.ListGroupsResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Asks every node that is in service for the groups that it coordinates, all of them again if one of them does not answer:
 * its groups are elsewhere by then. Any thread may ask; futures complete on the client's loop.
 */
public final class GroupListing {
    private static final long CALL_TIMEOUT_MS = 2_000;

    private final Net net;
    private final EventLoop loop;
    private final MetadataWatch metadata;
    private final Backoff backoff;
    private final Rng rng;

    public GroupListing(Net net, EventLoop loop, MetadataWatch metadata, Backoff backoff, Rng rng) {
        this.net = net;
        this.loop = loop;
        this.metadata = metadata;
        this.backoff = backoff;
        this.rng = rng;
    }

    /** Completes with all groups, by name. {@link ErrorCode#TIMED_OUT}. */
    public CompletableFuture<List<GroupSummary>> list(long timeoutMs) {
        Rounds rounds = new Rounds(timeoutMs);
        metadata.connect(timeoutMs)
                .whenComplete((view, failed) -> loop.run(() -> {
                    if (failed == null) {
                        rounds.begin();
                    } else {
                        rounds.result.completeExceptionally(failed);
                    }
                }));
        return rounds.result;
    }

    private final class Rounds {
        private final CompletableFuture<List<GroupSummary>> result = new CompletableFuture<>();
        private final Map<String, GroupSummary> found = new TreeMap<>();
        private final long timeoutMs;
        private final long deadlineMs;
        private final AttemptTimeout callTimeout = new AttemptTimeout(CALL_TIMEOUT_MS);
        private int open;

        private int failures;
        private String lastFailure = "";

        private Rounds(long timeoutMs) {
            this.timeoutMs = timeoutMs;
            this.deadlineMs = loop.clock().monotonicMs() + timeoutMs;
        }

        private void begin() {
            if (metadata.isClosed()) {
                result.completeExceptionally(Failures.closed("client"));
                return;
            }
            List<Address> nodes = metadata.view().brokers().values().stream()
                    .filter(broker -> !broker.fenced())
                    .map(BrokerView::address)
                    .toList();
            found.clear();
            lastFailure = nodes.isEmpty() ? "no node is in service" : "";
            open = nodes.size();
            nodes.forEach(this::ask);
            if (nodes.isEmpty()) {
                end();
            }
        }

        private void ask(Address node) {
            net.call(
                    node,
                    Rpc.LIST_GROUPS,
                    ListGroupsRequest.getDefaultInstance(),
                    callTimeout.nextMs(deadlineMs - loop.clock().monotonicMs()),
                    loop,
                    new CallHandler<>() {
                        @Override
                        public void onReply(ListGroupsResponse reply) {
                            if (Failures.code(reply.getError()) != ErrorCode.NONE) {
                                lastFailure = node + ": " + reply.getError().getMessage();
                            }
                            reply.getGroupsList().forEach(group -> found.put(group.getGroup(), group));
                            answered();
                        }

                        @Override
                        public void onFailure(Closed cause) {
                            lastFailure = node + ": " + cause.message();
                            callTimeout.onFailure(cause.code());

                            answered();
                        }
                    });
        }

        private void answered() {
            open--;
            if (open == 0) {
                end();
            }
        }

        private void end() {
            long leftMs = deadlineMs - loop.clock().monotonicMs();
            if (lastFailure.isEmpty()) {
                result.complete(List.copyOf(found.values()));
            } else if (leftMs > 0) {
                loop.schedule(Math.min(leftMs, backoff.delayMs(++failures, rng)), this::begin);
            } else {
                result.completeExceptionally(new LograftException(
                        ErrorCode.TIMED_OUT,
                        "not every node listed its groups within " + timeoutMs + " ms (last seen: " + lastFailure
                                + "); check that all nodes are running, or that stopped nodes are fenced,"
                                + " and retry"));
            }
        }
    }
}
