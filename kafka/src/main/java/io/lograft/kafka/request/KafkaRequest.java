package io.lograft.kafka.request;

import com.google.protobuf.Message;
import io.lograft.base.CallReply;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.v1.Error;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** One request in progress. Owned by the connection's loop. */
public final class KafkaRequest {
    private final ClientConnection connection;
    private final Caller caller;
    private final short version;
    private Errors firstError = Errors.NONE;
    private boolean responseExpected = true;
    private Runnable cleanup = () -> {};
    private @Nullable ResponseBudget responseBudget;
    private boolean finished;

    public KafkaRequest(ClientConnection connection, Caller caller, short version) {
        this.connection = connection;
        this.caller = caller;
        this.version = version;
    }

    public ClientConnection connection() {
        return connection;
    }

    public Caller caller() {
        return caller;
    }

    public short version() {
        return version;
    }

    public BrokerApi broker() {
        return connection.broker();
    }

    public EventLoop loop() {
        return connection.loop();
    }

    /** This node's newest metadata. */
    public ClusterImage image() {
        return broker().metadata().image();
    }

    /**
     * For a leader hint; null without a rack. The Java client takes a hint that differs from Metadata for a second broker with the same ID, and its two
     * fetches then invalidate each other's session.
     */
    public @Nullable String rackOf(int brokerId) {
        BrokerImage known = image().broker(brokerId);
        return known == null || known.rack().isEmpty() ? null : known.rack();
    }

    /** The code to put in the response. The first error of a request is counted in the metrics. */
    public short error(Errors error) {
        if (firstError == Errors.NONE) {
            firstError = error;
        }
        return error.code();
    }

    public Errors firstError() {
        return firstError;
    }

    public ResponseBudget responseBudget() {
        if (responseBudget == null) {
            responseBudget = new ResponseBudget(this);
        }
        return responseBudget;
    }

    /** For {@code acks=0}: nothing is sent, and an error closes the connection. */
    public void expectNoResponse() {
        responseExpected = false;
    }

    public boolean isResponseExpected() {
        return responseExpected;
    }

    /** Runs once the response is queued, or the connection is closed. */
    public void whenFinished(Runnable task) {
        if (finished) {
            task.run();
            return;
        }
        Runnable earlier = cleanup;
        cleanup = () -> {
            earlier.run();
            task.run();
        };
    }

    /** Called by the connection. */
    public void finish() {
        if (!finished) {
            finished = true;
            cleanup.run();
        }
    }

    /**
     * Runs a call through the broker's chain; completes on the loop. The call is a task of its own, so that a broken invariant in the
     * broker stops the node instead of being taken for a bad request. Nothing is started once the connection is closed.
     *
     * @param refusal builds the response for a call that failed without one
     */
    public <Q extends Message, P extends Message> CompletableFuture<P> call(
            CallType<Q, P> type, Q message, Function<Error, P> refusal) {
        return call(type, message, Function.identity(), refusal);
    }

    <Q extends Message, P extends Message, R> CompletableFuture<R> call(
            CallType<Q, P> type, Q message, Function<P, R> success, Function<Error, R> refusal) {
        CompletableFuture<R> result = new CompletableFuture<>();
        if (finished) {
            return result;
        }
        CallReply<P> reply = new CallReply<>() {
            @Override
            public void reply(P response) {
                loop().execute(() -> result.complete(success.apply(response)));
            }

            @Override
            public void fail(ErrorCode code, String text) {
                loop().execute(() -> result.complete(refusal.apply(Messages.error(code, text))));
            }
        };
        loop().execute(() -> broker().call(caller, type, message, loop(), reply));
        return result;
    }

    /** Runs the steps one after the other, so that a request for many things has one call in progress. Stops if the connection closes. */
    public <E, R> CompletableFuture<R> forEach(
            Collection<E> elements, R response, Function<E, CompletableFuture<Void>> step) {
        CompletableFuture<Void> previous = CompletableFuture.completedFuture(null);
        for (E element : new LinkedHashSet<>(elements)) {
            previous = previous.thenComposeAsync(
                    done -> finished ? new CompletableFuture<Void>() : step.apply(element), loop());
        }
        return previous.thenApply(done -> response);
    }
}
