package io.lograft.broker.partition;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Collects one result for each partition of a request. The results come from any number of loops. */
public final class PartitionResults {
    private static final int PARTITIONS_MAX = 10_000;

    static final String MALFORMED = "topic_id is not 16 bytes, or partition too large";

    private PartitionResults() {}

    /** Runs {@code action} for each partition, and replies with the results in the same order. */
    public static <W, R, P> void collect(
            List<W> partitions, BiConsumer<W, Consumer<R>> action, Function<List<R>, P> response, CallReply<P> reply) {
        if (partitions.size() > PARTITIONS_MAX) {
            reply.fail(
                    ErrorCode.INVALID_REQUEST,
                    "the request has " + partitions.size() + " partitions; allowed: " + PARTITIONS_MAX);
            return;
        }
        if (partitions.isEmpty()) {
            reply.reply(response.apply(List.of()));
            return;
        }
        AtomicReferenceArray<R> results = new AtomicReferenceArray<>(partitions.size());
        AtomicInteger missing = new AtomicInteger(partitions.size());
        for (int i = 0; i < partitions.size(); i++) {
            int index = i;
            action.accept(partitions.get(i), result -> {
                results.set(index, result);
                if (missing.decrementAndGet() == 0) {
                    reply.reply(response.apply(IntStream.range(0, results.length())
                            .mapToObj(results::get)
                            .toList()));
                }
            });
        }
    }
}
