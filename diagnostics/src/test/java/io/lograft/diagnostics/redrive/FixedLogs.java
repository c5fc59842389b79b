package io.lograft.diagnostics.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.StreamType;
import io.lograft.base.TopicId;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.FetchData;
import io.lograft.proto.v1.FetchOffsetsRequest;
import io.lograft.proto.v1.FetchOffsetsResponse;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.FetchResponse;
import io.lograft.proto.v1.FindCoordinatorRequest;
import io.lograft.proto.v1.FindCoordinatorResponse;
import io.lograft.proto.v1.InitProducerRequest;
import io.lograft.proto.v1.InitProducerResponse;
import io.lograft.proto.v1.LeaderHint;
import io.lograft.proto.v1.ListOffsetsRequest;
import io.lograft.proto.v1.ListOffsetsResponse;
import io.lograft.proto.v1.Subscribe;
import io.lograft.proto.v1.WatchMetadataRequest;
import io.lograft.proto.v1.WatchMetadataResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A broker that serves reads of topics with one partition each, and has no committed offsets. Fill it before a client uses it. */
final class FixedLogs implements Net {
    static final Address ADDRESS = new Address("broker", 9092);
    private static final List<String> TOPICS = List.of("work", "dead");

    private final List<List<ByteBuffer>> logs = List.of(new ArrayList<>(), new ArrayList<>());

    /** Whether the records of {@code work} are aborted, and whether their transaction is still open. */
    boolean aborted;

    boolean open;

    void append(String topic, long timestampMs, String value, List<RecordHeader> headers) {
        List<ByteBuffer> log = logs.get(TOPICS.indexOf(topic));
        BatchBuilder builder = new BatchBuilder(128, 1 << 12);
        builder.tryAppend(timestampMs, null, value == null ? null : value.getBytes(UTF_8), headers);
        ByteBuffer batch = builder.build(-1, (short) -1, -1);
        RecordBatch.of(batch).stamp(log.size(), 0);
        log.add(batch);
    }

    private static int index(ByteString topicId) {
        return topicId.byteAt(15) - 1;
    }

    private static io.lograft.proto.v1.Address address() {
        return io.lograft.proto.v1.Address.newBuilder()
                .setHost(ADDRESS.host())
                .setPort(ADDRESS.port())
                .build();
    }

    private Object respond(Object request) {
        if (request instanceof WatchMetadataRequest) {
            WatchMetadataResponse.Builder cluster = WatchMetadataResponse.newBuilder()
                    .setMetadataVersion(1)
                    .setComplete(true)
                    .setBrokersChanged(true)
                    .setClusterId("c");
            cluster.addBrokersBuilder().setId(1).setEpoch(1).setAddress(address());
            TOPICS.forEach(name -> cluster.addTopicsBuilder()
                    .setName(name)
                    .setId(ByteString.copyFrom(new TopicId(1, TOPICS.indexOf(name) + 1).toBytes()))
                    .addPartitionsBuilder()
                    .setLeader(1)
                    .addReplicas(1));
            return cluster.build();
        }
        if (request instanceof ListOffsetsRequest list) {
            ListOffsetsResponse.Builder offsets = ListOffsetsResponse.newBuilder();
            list.getPartitionsList().forEach(asked -> {
                int topic = index(asked.getTopicId());
                boolean heldBack = open && topic == 0 && list.getReadCommitted();
                offsets.addResultsBuilder()
                        .setTopicId(asked.getTopicId())
                        .setOffset(
                                asked.hasLatest() && !heldBack ? logs.get(topic).size() : 0);
            });
            return offsets.build();
        }
        if (request instanceof FetchRequest fetch) {
            return FetchResponse.newBuilder()
                    .addAllData(
                            fetch.getSubscribeList().stream().map(this::read).toList())
                    .build();
        }
        if (request instanceof FindCoordinatorRequest) {
            return FindCoordinatorResponse.newBuilder()
                    .setCoordinator(LeaderHint.newBuilder().setLeader(1).setAddress(address()))
                    .build();
        }
        if (request instanceof InitProducerRequest) {
            return InitProducerResponse.newBuilder().setProducerId(1).build();
        }
        assertInstanceOf(FetchOffsetsRequest.class, request, "a dry run changes nothing");
        return FetchOffsetsResponse.getDefaultInstance();
    }

    private FetchData read(Subscribe from) {
        List<ByteBuffer> log = logs.get(index(from.getTopicId()));
        boolean hidden = aborted && index(from.getTopicId()) == 0 && from.getReadCommitted();
        ByteString batches = ByteString.EMPTY;
        for (int offset = (int) from.getOffset(); offset < log.size(); offset++) {
            batches = batches.concat(ByteString.copyFrom(
                    hidden
                            ? EmptyBatch.of(offset, offset + 1L, 0)
                            : log.get(offset).duplicate()));
        }
        return FetchData.newBuilder()
                .setSubscriptionId(from.getSubscriptionId())
                .setHighWatermark(log.size())
                .setLastStableOffset(log.size())
                .setBatches(batches)
                .build();
    }

    @Override
    @SuppressWarnings("unchecked") // The request decides the type of the response.
    public <Q, P> void call(
            Address peer, CallType<Q, P> type, Q request, long timeoutMs, EventLoop loop, CallHandler<P> handler) {
        loop.execute(() -> handler.onReply((P) respond(request)));
    }

    @Override
    public <Q, P> Link<Q> open(Address peer, StreamType<Q, P> type, LinkHandler<P> handler, EventLoop loop) {
        return new Link<>() {
            private boolean closed;

            @Override
            @SuppressWarnings("unchecked") // The request decides the type of the response.
            public void send(Q request) {
                loop.execute(() -> {
                    if (!closed) {
                        handler.onMessage((P) respond(request));
                    }
                });
            }

            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void setReading(boolean reading) {
                assertTrue(reading);
            }

            @Override
            public void close() {
                closed = true;
            }

            @Override
            public void closeWithError(ErrorCode code, String message) {
                throw new AssertionError(message);
            }
        };
    }
}
