package io.lograft.broker.link;

import com.google.protobuf.Message;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.Net;
import io.lograft.base.NetServer;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.CopiedOffsetsResponse;
import io.lograft.proto.internal.v1.MirrorOffsetsRequest;
import io.lograft.proto.internal.v1.MirrorOffsetsResponse;
import io.lograft.proto.v1.AlterLinkResponse;
import io.lograft.proto.v1.CheckLinkResponse;
import io.lograft.proto.v1.CreateLinkResponse;
import io.lograft.proto.v1.DeleteLinkResponse;
import io.lograft.proto.v1.DescribeLinksResponse;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.PromoteLinkResponse;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A broker's cluster links: its calls, and the start and end of the work behind them. Thread-safe. */
public final class Links {
    /** A request can hold a connection to a source, and a thread. */
    private static final int REQUESTS_MAX = 32;

    private static final long METADATA_WAIT_MS = 2_000;

    private final Function<LinkResources, LocalCluster> local;
    private final GroupCoordinator groups;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile @Nullable RunningLinks running;

    public Links(
            MetadataView view,
            Net net,
            InternalTopicCreation internalTopics,
            GroupCoordinator groups,
            NodeMemory memory) {
        this.groups = groups;
        this.local = node -> new LocalCluster(
                node,
                view,
                internalTopics.changes().controller(),
                net,
                internalTopics.changes().barrier(),
                internalTopics,
                memory.produce(),
                memory.batchBytesMax());
    }

    /** Runs the links that the metadata has, and serves other brokers on the node port. */
    public void start(LinkResources node, NetServer nodePort) {
        LocalCluster cluster = local.apply(node);
        RunningLinks links = new RunningLinks(cluster);
        running = links;
        cluster.view()
                .watch(
                        delta -> {
                            if (!delta.from().links().byName().isEmpty()
                                    || !delta.to().links().byName().isEmpty()) {
                                node.loop().execute(links::refresh);
                            }
                        },
                        image -> node.loop().execute(links::refresh));
        nodePort.serve(
                Rpc.LINK_PROGRESS,
                (request, peer, loop, reply) -> cluster.view()
                        .await(
                                request.getMetadataVersion(),
                                METADATA_WAIT_MS,
                                node.loop(),
                                reached -> reply.reply(links.progress(request.getLink()))));
        OffsetReceiver offsets = new OffsetReceiver(cluster, groups, new PromotingTopics());
        nodePort.serve(
                Rpc.MIRROR_OFFSETS,
                (request, peer, loop, reply) -> Call.respond(
                        loop,
                        MirrorOffsetsResponse.getDefaultInstance(),
                        reply,
                        () -> LoopFutures.on(node.loop(), () -> offsets.store(request))
                                .thenApply(nothing -> MirrorOffsetsResponse.getDefaultInstance())));
        nodePort.serve(
                Rpc.COPIED_OFFSETS,
                (request, peer, loop, reply) -> Call.respond(
                        loop,
                        CopiedOffsetsResponse.getDefaultInstance(),
                        reply,
                        () -> LoopFutures.on(node.loop(), () -> offsets.copied(request))));
    }

    /** Stops copying, and closes the connections. */
    public void close() {
        RunningLinks links = running;
        if (links != null) {
            links.cluster().loop().execute(links::close);
        }
    }

    /** Stores the offsets of a backup where the group has none. On the links' loop, after {@link #start}. */
    public CompletableFuture<Void> storeOffsets(String group, boolean queue, List<GroupOffset> offsets) {
        return new OffsetSender(Objects.requireNonNull(running).cluster())
                .write(
                        group,
                        offsets,
                        MirrorOffsetsRequest.newBuilder().setRestored(true).setQueue(queue));
    }

    /** At most a second old. */
    public List<LinkFigures> figures() {
        RunningLinks links = running;
        return links == null ? List.of() : links.figures();
    }

    public List<Call<?, ?>> calls() {
        return List.of(
                row(
                        Rpc.CREATE_LINK,
                        RequestKind.CREATE_LINK,
                        CreateLinkResponse.getDefaultInstance(),
                        LinkRequests::create),
                row(
                        Rpc.CHECK_LINK,
                        RequestKind.CHECK_LINK,
                        CheckLinkResponse.getDefaultInstance(),
                        LinkRequests::check),
                row(
                        Rpc.DESCRIBE_LINKS,
                        RequestKind.DESCRIBE_LINKS,
                        DescribeLinksResponse.getDefaultInstance(),
                        LinkRequests::describe),
                row(
                        Rpc.ALTER_LINK,
                        RequestKind.ALTER_LINK,
                        AlterLinkResponse.getDefaultInstance(),
                        LinkRequests::alter),
                row(
                        Rpc.PROMOTE_LINK,
                        RequestKind.PROMOTE_LINK,
                        PromoteLinkResponse.getDefaultInstance(),
                        LinkRequests::promote),
                row(
                        Rpc.DELETE_LINK,
                        RequestKind.DELETE_LINK,
                        DeleteLinkResponse.getDefaultInstance(),
                        LinkRequests::delete));
    }

    private <Q extends Message, P extends Message> Call<Q, P> row(
            CallType<Q, P> type, RequestKind kind, P empty, BiFunction<LinkRequests, Q, CompletableFuture<P>> call) {
        return Call.async(type, kind, message -> Resource.cluster(), empty, (message, request) -> {
            RunningLinks links = running;
            if (links == null || requests.get() >= REQUESTS_MAX) {
                throw new LograftException(
                        ErrorCode.NOT_READY,
                        links == null
                                ? "the node is starting; retry"
                                : "the node is serving " + REQUESTS_MAX + " requests about links; retry");
            }
            requests.incrementAndGet();
            LocalCluster cluster = links.cluster();
            return LoopFutures.on(cluster.loop(), cluster::current)
                    .thenCompose(current -> call.apply(new LinkRequests(links, cluster, current), message))
                    .whenComplete((response, failure) -> requests.decrementAndGet());
        });
    }
}
