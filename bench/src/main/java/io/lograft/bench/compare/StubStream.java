package io.lograft.bench.compare;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;

/** A bidirectional call with a channel of its own. If it fails or ends, its methods throw {@link UnacknowledgedException}. */
@NullMarked
final class StubStream<Q, R> implements AutoCloseable {
    private final ManagedChannel channel;
    private final BlockingClientCall<Q, R> call;
    private final String name;

    StubStream(Gateways gateways, MethodDescriptor<Q, R> method) {
        this.channel = gateways.open();
        this.call = ClientCalls.blockingBidiStreamingCall(channel, method, CallOptions.DEFAULT);
        this.name = method.getFullMethodName();
    }

    void write(Q request) {
        try {
            if (!call.write(request, Contestant.DELIVERY_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                throw failure("has ended");
            }
        } catch (StatusException | TimeoutException failed) {
            throw failure("failed: " + failed);
        } catch (InterruptedException stop) {
            throw interrupted();
        }
    }

    /** Waits for a response that is due. */
    R read() {
        return poll(Contestant.DELIVERY_TIMEOUT_MS)
                .orElseThrow(() -> failure("did not respond within " + Contestant.DELIVERY_TIMEOUT_MS + " ms"));
    }

    /** Empty if no response arrives in time. */
    Optional<R> poll(long limitMs) {
        try {
            R response = call.read(limitMs, TimeUnit.MILLISECONDS);
            if (response == null) {
                throw failure("has ended");
            }
            return Optional.of(response);
        } catch (TimeoutException none) {
            return Optional.empty();
        } catch (StatusException failed) {
            throw failure("failed: " + failed);
        } catch (InterruptedException stop) {
            throw interrupted();
        }
    }

    private UnacknowledgedException interrupted() {
        Thread.currentThread().interrupt();
        return failure("was interrupted");
    }

    private UnacknowledgedException failure(String what) {
        return new UnacknowledgedException(name + " " + what);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
