package io.lograft.features.links.kafka;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.text.Values;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Sends requests to the brokers of one source. Owned by the links' loop. */
final class Brokers {
    private final Wire wire;
    private final List<Address> bootstrap;
    private List<Address> known = List.of();
    private Address responded;
    private int firstTried;
    private String clusterId = "";

    Brokers(Wire wire, List<Address> bootstrap) {
        this.wire = wire;
        this.bootstrap = bootstrap;
        this.responded = bootstrap.get(0);
    }

    void expect(String clusterId) {
        this.clusterId = clusterId;
    }

    void learn(List<Address> brokers) {
        known = brokers;
    }

    <P> CompletableFuture<P> ask(Address broker, ApiMessage request, int oldest, int newest, Class<P> type) {
        return wire.send(broker, request, oldest, newest, false).thenApply(type::cast);
    }

    /** Tries the given and the discovered brokers in turn, beginning with the one that responded last. */
    CompletableFuture<MetadataResponseData> describe(MetadataRequestData request) {
        List<Address> all =
                Stream.concat(bootstrap.stream(), known.stream()).distinct().toList();
        int first = firstTried % all.size();
        CompletableFuture<MetadataResponseData> result = describe(all.get(first), request);
        for (int i = 1; i < Math.min(all.size(), bootstrap.size() + 2); i++) {
            int next = (first + i) % all.size();
            result = result.exceptionallyCompose(failure -> {
                var unused = LoopFutures.expected(failure);
                firstTried = next;
                return describe(all.get(next), request);
            });
        }
        return result;
    }

    CompletableFuture<MetadataResponseData> describe(Address broker, MetadataRequestData request) {
        return ask(broker, request, 9, 12, MetadataResponseData.class).thenApply(response -> {
            if (!clusterId.isEmpty() && !clusterId.equals(response.clusterId())) {
                throw new LograftException(
                        ErrorCode.LINK_REFUSED,
                        broker + " belongs to cluster " + Values.shown(String.valueOf(response.clusterId()))
                                + ", and the link's source is " + Values.shown(clusterId)
                                + "; correct the address, or create a new link for that cluster");
            }
            responded = broker;
            return response;
        });
    }

    /** Asks the broker that last described the cluster, since another address may belong to another cluster. */
    <P> CompletableFuture<P> askLast(ApiMessage request, int oldest, int newest, Class<P> type) {
        return ask(responded, request, oldest, newest, type);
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
