package io.lograft.broker.partition;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ImageHints;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestChain;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.transaction.TransactionPeers;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AppendChecks;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.InitProducerResponse;
import io.lograft.proto.v1.ReadPartitionKeyResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Produce, fetch and offset requests for the partitions that this node leads, and fetches from its rack for those that it follows. Thread-safe. */
public final class PartitionApi {
    private final RequestChain chain;
    private final DataPlane dataPlane;
    private final MetadataView view;
    private final Barrier barrier;
    private final ImageHints hints;
    private final TransactionPeers peers;
    private final Racks racks;
    private final ProduceCheck produceCheck;

    public PartitionApi(
            RequestChain chain,
            DataPlane dataPlane,
            MetadataView view,
            Barrier barrier,
            TransactionPeers peers,
            ProduceCheck produceCheck) {
        this.produceCheck = produceCheck;
        this.view = view;
        this.barrier = barrier;
        this.peers = peers;
        this.chain = chain;
        this.dataPlane = dataPlane;
        this.hints = new ImageHints(view::image);
        this.racks = new Racks(view::image, dataPlane::brokerId);
    }

    public Racks racks() {
        return racks;
    }

    /** The rows of the table of calls. Partitions are authorized, and fail, one by one. */
    public List<Call<?, ?>> calls(InitProducerService producerIds) {
        return List.of(
                new Call<>(
                        Rpc.LIST_OFFSETS,
                        RequestKind.LIST_OFFSETS,
                        request -> List.of(),
                        response -> Error.getDefaultInstance(),
                        new ListOffsetsService(dataPlane, hints)),
                new Call<>(
                        Rpc.DELETE_RECORDS,
                        RequestKind.DELETE_RECORDS,
                        request -> List.of(),
                        response -> Error.getDefaultInstance(),
                        new DeleteRecordsService(dataPlane, hints)),
                new Call<>(
                        Rpc.READ_PARTITION_KEY,
                        RequestKind.FETCH,
                        request -> List.of(),
                        ReadPartitionKeyResponse::getError,
                        new ReadKeyService(dataPlane, chain.memory().responses())),
                new Call<>(
                        Rpc.INIT_PRODUCER,
                        RequestKind.INIT_PRODUCER,
                        request -> Resource.cluster(),
                        InitProducerResponse::getError,
                        producerIds));
    }

    /** A queue for one stream or connection; {@code onDrained} runs on the loop when it stops waiting for memory. */
    public ProduceQueue newProduceQueue(EventLoop loop, Runnable onDrained) {
        return new ProduceQueue(chain, dataPlane, hints, peers, produceCheck, loop, onDrained);
    }

    /** The reply for a batch that the checks {@linkplain CheckedReply#fit fit}. */
    public ProduceReply checked(
            TopicIdPartition id, int leaderEpoch, AppendChecks checks, EventLoop loop, CheckedReply.Target target) {
        return new CheckedReply(
                checks,
                () -> Optional.ofNullable(view.image().topic(id.topicId()))
                        .map(topic -> topic.partitions().size())
                        .orElse(0),
                then -> loop.run(() -> confirmLeaderEpoch(id, leaderEpoch, loop, then)),
                target);
    }

    public ProduceCheck produceCheck() {
        return produceCheck;
    }

    /** Starts a fetch. The front end reports to it the bytes that it sends, and the outcome. */
    public Request admitFetch(Caller caller, EventLoop loop) {
        return chain.admit(caller, RequestKind.FETCH, List.of(), 0, loop);
    }

    /** As {@link DataPlane#subscribe}, or {@link DataPlane#subscribeInSync} for a consumer in this node's rack. A refusal is reported to the first read. */
    public FetchSubscription subscribe(
            Request fetch,
            TopicIdPartition id,
            int leaderEpoch,
            long offset,
            int lastEpoch,
            boolean readCommitted,
            String rack) {
        Refusal refusal = fetch.refusal(id);
        if (refusal != null) {
            return new Refused(refusal, fetch.loop());
        }
        FetchSubscription source = racks.isOwn(rack)
                ? dataPlane.subscribeInSync(id, leaderEpoch, offset, lastEpoch, readCommitted)
                : dataPlane.subscribe(id, leaderEpoch, offset, lastEpoch, readCommitted);
        // With the epoch of the last record, the data plane itself recognizes an offset from a later leader.
        return lastEpoch >= 0
                ? source
                : new ConfirmedSubscription(
                        source, offset, fetch.loop(), then -> confirmLeaderEpoch(id, leaderEpoch, fetch.loop(), then));
    }

    private void confirmLeaderEpoch(TopicIdPartition id, int leaderEpoch, EventLoop loop, Consumer<Boolean> then) {
        barrier.confirm(loop, current -> then.accept(current && hasLeaderEpoch(id, leaderEpoch)));
    }

    private boolean hasLeaderEpoch(TopicIdPartition id, int leaderEpoch) {
        var partition = view.image().partition(id);
        return partition != null && partition.leaderEpoch() == leaderEpoch;
    }

    /**
     * The current members of a group whose records the caller has just read from the offsets topic; the right to read that topic covers it.
     * Answers on the loop, with nothing if the group is gone or this node does not coordinate it now.
     */
    public void describeStoredGroup(String group, EventLoop loop, Consumer<Optional<GroupDescription>> reply) {
        dataPlane.groups().describeMembers(group, new GroupReply<>() {
            @Override
            public void onReply(GroupDescription found) {
                loop.execute(() -> reply.accept(Optional.of(found)));
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                loop.execute(() -> reply.accept(Optional.empty()));
            }
        });
    }

    /** The partition's leader, with its address on the caller's listener. */
    public LeaderHint leaderOf(Request request, TopicIdPartition id, LeaderHint reported) {
        return hints.best(id, reported, request.caller().listener());
    }

    private record Refused(Refusal refusal, EventLoop loop) implements FetchSubscription {
        @Override
        public void read(int maxBytes, FetchSubscription.Reader reader) {
            loop.execute(() ->
                    reader.onEnd(new FetchSubscription.End(refusal.code(), refusal.message(), LeaderHint.UNKNOWN, -1)));
        }

        @Override
        public void close() {}
    }
}
