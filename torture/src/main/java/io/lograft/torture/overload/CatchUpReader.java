package io.lograft.torture.overload;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.lograft.base.EventLoop;
import io.lograft.client.PartitionDescription;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Reads partitions from offset 0 to a known end over one gRPC stream, and checks that no record is missing or repeated. It keeps no
 * records, so that a thousand fit into one process. After a retriable status it resumes. Owned by its loop.
 */
abstract class CatchUpReader<Q, P> extends ClientCall.Listener<P> {
    private static final long RETRY_MS = 500;

    private final Channel channel;
    private final MethodDescriptor<Q, P> method;
    private final EventLoop loop;
    private final long endOffset;
    private final Map<Integer, Long> positions = new TreeMap<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private @Nullable ClientCall<Q, P> call;
    private boolean reading;

    CatchUpReader(
            Channel channel,
            MethodDescriptor<Q, P> method,
            EventLoop loop,
            List<PartitionDescription> partitions,
            long endOffset) {
        this.channel = channel;
        this.method = method;
        this.loop = loop;
        this.endOffset = endOffset;
        partitions.forEach(partition -> positions.put(partition.partition(), 0L));
    }

    /** The request that subscribes to partitions at these offsets, with unlimited credit. */
    abstract Q subscribe(Map<Integer, Long> offsets);

    /** Reports a response's content to {@link #received} or {@link #fail}. */
    abstract void inspect(P response);

    /** Subscribes, but takes no response before {@link #read}. */
    void open() {
        ClientCall<Q, P> opened = channel.newCall(method, CallOptions.DEFAULT.withExecutor(loop));
        call = opened;
        opened.start(this, new Metadata());
        opened.sendMessage(subscribe(positions));
        if (reading) {
            read();
        }
    }

    void read() {
        reading = true;
        Objects.requireNonNull(call).request(1);
    }

    CompletableFuture<Void> done() {
        return done;
    }

    final void received(int partition, long offset, long nextOffset) {
        Long expected = positions.put(partition, nextOffset);
        if (expected == null || expected != offset) {
            fail("partition " + partition + " delivered offset " + offset + " instead of " + expected);
        }
    }

    final void fail(String why) {
        done.completeExceptionally(new IllegalStateException(why));
    }

    @Override
    public final void onMessage(P response) {
        inspect(response);
        if (positions.values().stream().allMatch(offset -> offset == endOffset)) {
            done.complete(null);
        }
        read();
    }

    @Override
    public final void onClose(Status status, Metadata trailers) {
        if (status.getCode() != Status.Code.RESOURCE_EXHAUSTED && status.getCode() != Status.Code.UNAVAILABLE) {
            fail("the stream ended at " + positions + ": " + status);
        } else if (!done.isDone()) {
            loop.schedule(RETRY_MS, this::open);
        }
    }
}
