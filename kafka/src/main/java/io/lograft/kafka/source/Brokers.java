package io.lograft.kafka.source;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Sends requests to the brokers of one source. Owned by the links' loop. */
final class Brokers {
    private final Wire wire;
    private final List<Address> bootstrap;
    private List<Address> known = List.of();
    private int preferred;

    Brokers(Wire wire, List<Address> bootstrap) {
        this.wire = wire;
        this.bootstrap = bootstrap;
    }

    void learn(List<Address> brokers) {
        known = brokers;
    }

    <P> CompletableFuture<P> ask(Address broker, ApiMessage request, int oldest, int newest, Class<P> type) {
        return wire.send(broker, request, oldest, newest, false).thenApply(type::cast);
    }

    /** Tries the given and the discovered brokers in turn, beginning with the one that responded last. */
    <P> CompletableFuture<P> askAny(ApiMessage request, int oldest, int newest, Class<P> type) {
        List<Address> all =
                Stream.concat(bootstrap.stream(), known.stream()).distinct().toList();
        int first = preferred;
        CompletableFuture<P> result = ask(all.get(first % all.size()), request, oldest, newest, type);
        for (int i = 1; i < Math.min(all.size(), bootstrap.size() + 2); i++) {
            int next = (first + i) % all.size();
            result = result.exceptionallyCompose(failure -> {
                preferred = next;
                return ask(all.get(next), request, oldest, newest, type);
            });
        }
        return result;
    }

    static void check(short code, Object what) {
        if (code != Errors.NONE.code()) {
            throw new LograftException(ErrorCode.NOT_READY, describe(code, what));
        }
    }

    static String describe(short code, Object what) {
        return "the source returned " + Errors.forCode(code) + " for " + what;
    }
}
