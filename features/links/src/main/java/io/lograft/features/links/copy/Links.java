package io.lograft.features.links.copy;

import com.google.protobuf.Message;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.NetServer;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.replica.ReplicaExtension;
import io.lograft.features.api.Feature;
import io.lograft.features.api.FeatureHost;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.CopiedOffsetsResponse;
import io.lograft.proto.v1.AlterLinkResponse;
import io.lograft.proto.v1.CheckLinkResponse;
import io.lograft.proto.v1.CreateLinkResponse;
import io.lograft.proto.v1.DeleteLinkResponse;
import io.lograft.proto.v1.DescribeLinksResponse;
import io.lograft.proto.v1.PromoteLinkResponse;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A broker's cluster links: its calls, and the start and end of the work behind them. Thread-safe. */
public final class Links implements Feature {
    /** A request can hold a connection to a source, and a thread. */
    private static final int REQUESTS_MAX = 32;

    private static final long METADATA_WAIT_MS = 2_000;

    private final Function<FeatureHost, Source.Factory> sources;
    private final Function<FeatureHost, SchemaCopy> schemas;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile @Nullable RunningLinks running;

    /** The arguments give the ways to a source's partitions and to its schemas. */
    public Links(Function<FeatureHost, Source.Factory> sources, Function<FeatureHost, SchemaCopy> schemas) {
        this.sources = sources;
        this.schemas = schemas;
    }

    @Override
    public List<CallType<?, ?>> nodePortCalls() {
        return List.of(Rpc.LINK_PROGRESS, Rpc.COPIED_OFFSETS);
    }

    @Override
    public List<ReplicaExtension.Factory> replicaExtensions() {
        return List.of(AdoptedReplica::new);
    }

    @Override
    public void install(FeatureHost host) {
        NodeMemory memory = host.core().memory();
        LocalCluster cluster = new LocalCluster(
                new LinkResources(host.brokerId(), host.mirrorLogs(), sources.apply(host), schemas.apply(host)),
                host.core().background(),
                memory.produce(),
                memory.batchBytesMax());
        RunningLinks links = new RunningLinks(cluster);
        running = links;
        CopiedOffsets offsets = new CopiedOffsets(cluster, cluster.background().groups(), new PromotingTopics());
        host.requests().serve(calls());
        host.requests().filterCopiedOffsets(offsets);
        host.requests().addTopicSettings(Origin::settings);
        servePeers(host.nodePort(), links, offsets);
        new LinkMetrics(host.monitoring().metrics(), links::measurements).bind();
        host.monitoring()
                .watch(new LinkProblems(links::measurements, cluster.loop().clock()));
        cluster.view()
                .watch(
                        delta -> {
                            if (!delta.from().links().byName().isEmpty()
                                    || !delta.to().links().byName().isEmpty()) {
                                cluster.loop().execute(links::refresh);
                            }
                        },
                        image -> cluster.loop().execute(links::refresh));
    }

    private static void servePeers(NetServer nodePort, RunningLinks links, CopiedOffsets offsets) {
        LocalCluster cluster = links.cluster();
        nodePort.serve(
                Rpc.LINK_PROGRESS,
                (request, peer, loop, reply) -> cluster.view()
                        .await(
                                request.getMetadataVersion(),
                                METADATA_WAIT_MS,
                                cluster.loop(),
                                reached -> reply.reply(links.progress(request.getLink()))));
        nodePort.serve(
                Rpc.COPIED_OFFSETS,
                (request, peer, loop, reply) -> Call.respond(
                        loop,
                        CopiedOffsetsResponse.getDefaultInstance(),
                        reply,
                        () -> LoopFutures.on(cluster.loop(), () -> offsets.copied(request))));
    }

    /** Stops copying, and closes the connections. */
    @Override
    public void beginShutdown() {
        RunningLinks links = running;
        if (links != null) {
            links.cluster().loop().execute(links::close);
        }
    }

    private List<Call<?, ?>> calls() {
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
            RunningLinks links = Objects.requireNonNull(running);
            if (requests.get() >= REQUESTS_MAX) {
                throw new LograftException(
                        ErrorCode.NOT_READY, "the node is serving " + REQUESTS_MAX + " requests about links; retry");
            }
            requests.incrementAndGet();
            LocalCluster cluster = links.cluster();
            return LoopFutures.on(
                            cluster.loop(),
                            () -> cluster.current()
                                    .thenCompose(
                                            current -> call.apply(new LinkRequests(links, cluster, current), message)))
                    .whenComplete((response, failure) -> requests.decrementAndGet());
        });
    }
}
