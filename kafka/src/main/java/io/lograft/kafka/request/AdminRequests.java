package io.lograft.kafka.request;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.broker.request.Messages;
import io.lograft.proto.v1.Error;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Splits Kafka's batched admin requests into the broker's calls. On the request's loop. */
public final class AdminRequests {
    private static final int CALLS_IN_FLIGHT_MAX = 32;
    private static final int CALL_BYTES_MAX = 1 << 20;
    private static final String TEXT_OMITTED =
            "the reason does not fit into connection.state.bytes.max; send fewer items per request to see it";

    private AdminRequests() {}

    /** Runs a call. A failure becomes the {@code error} field of a response like {@code prototype}. */
    public static <Q extends Message, P extends Message> CompletableFuture<P> call(
            KafkaRequest request, CallType<Q, P> type, Q message, P prototype) {
        if (message.getSerializedSize() > CALL_BYTES_MAX) {
            return CompletableFuture.completedFuture(withError(
                    prototype,
                    Messages.error(
                            ErrorCode.INVALID_REQUEST,
                            "the change has " + message.getSerializedSize() + " bytes, at most " + CALL_BYTES_MAX
                                    + " are allowed; split it")));
        }
        return request.call(type, message, error -> withError(prototype, error))
                .thenApply(response -> chargeErrorText(response, request));
    }

    /** Every item of a request can fail with a text of its own. Without memory for it, only the code is kept. */
    private static <P extends Message> P chargeErrorText(P response, KafkaRequest request) {
        Error error = (Error) response.getField(errorField(response));
        int length = error.getMessage().length();
        return length == 0 || request.responseBudget().admits(length)
                ? response
                : withError(response, error.toBuilder().setMessage(TEXT_OMITTED).build());
    }

    private static FieldDescriptor errorField(Message response) {
        return response.getDescriptorForType().findFieldByName("error");
    }

    @SuppressWarnings("unchecked") // A message's builder builds the same type.
    private static <P extends Message> P withError(P prototype, Error error) {
        return (P) prototype.toBuilder().setField(errorField(prototype), error).build();
    }

    /** Applies the step to all items, a few at a time, and returns the results in order. */
    public static <T, R> CompletableFuture<List<R>> each(
            KafkaRequest request, Collection<T> items, Function<T, CompletableFuture<R>> step) {
        List<T> all = List.copyOf(items);
        List<R> results = new ArrayList<>();
        CompletableFuture<?> previous = CompletableFuture.completedFuture(results);
        for (int from = 0; from < all.size(); from += CALLS_IN_FLIGHT_MAX) {
            List<T> window = all.subList(from, Math.min(all.size(), from + CALLS_IN_FLIGHT_MAX));
            previous = previous.thenComposeAsync(
                    ready -> {
                        List<CompletableFuture<R>> calls =
                                window.stream().map(step).toList();
                        return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
                                .thenRun(() -> calls.forEach(call -> results.add(call.join())));
                    },
                    request.loop());
        }
        return previous.thenApply(done -> results);
    }

    /** Groups items by key, in order, so that duplicates can be refused. */
    public static <T> Collection<List<T>> grouped(Collection<T> items, Function<T, String> key) {
        return items.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }
}
