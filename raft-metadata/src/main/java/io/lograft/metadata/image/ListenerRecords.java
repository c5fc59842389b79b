package io.lograft.metadata.image;

import io.lograft.base.Address;
import io.lograft.proto.metadata.v1.Endpoint;
import io.lograft.proto.metadata.v1.ListenerEndpoint;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Named listeners as records and snapshots carry them. Pure. */
@NullMarked
public final class ListenerRecords {
    private ListenerRecords() {}

    public static List<ListenerEndpoint> endpoints(Map<String, Address> listeners) {
        return new TreeMap<>(listeners)
                .entrySet().stream()
                        .map(listener -> ListenerEndpoint.newBuilder()
                                .setName(listener.getKey())
                                .setEndpoint(Endpoint.newBuilder()
                                        .setHost(listener.getValue().host())
                                        .setPort(listener.getValue().port()))
                                .build())
                        .toList();
    }

    static Map<String, Address> addresses(List<ListenerEndpoint> endpoints, Function<Endpoint, Address> checked) {
        Map<String, Address> listeners = new TreeMap<>();
        endpoints.forEach(listener -> listeners.put(listener.getName(), checked.apply(listener.getEndpoint())));
        return listeners;
    }
}
