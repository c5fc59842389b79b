package io.lograft.server.options;

import io.lograft.base.Address;
import io.lograft.metadata.op.PublishListeners;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The client entries of {@code listeners} and {@code advertised.listeners}. One of them is the default listener, which becomes
 * {@code client.port} and {@code advertised.host}; the others are {@link NamedListener}s.
 *
 * @param preferredName the default listener, if one has this name; else it is the first
 */
@NullMarked
record ClientListeners(List<KafkaListener> bound, List<KafkaListener> advertised, String preferredName) {
    ClientListeners {
        // Kafka's container images derive a missing `listeners` in the same way.
        if (bound.isEmpty() && advertised.size() > 1) {
            bound = advertised.stream()
                    .map(listener -> new KafkaListener(listener.name(), "", listener.port()))
                    .toList();
        }
    }

    Optional<KafkaListener> defaultBound() {
        return find(bound, preferredName).or(() -> bound.stream().findFirst());
    }

    Optional<KafkaListener> defaultAdvertised() {
        return isSingle()
                ? advertised.stream().findFirst()
                : defaultBound().flatMap(listener -> find(advertised, listener.name()));
    }

    /** All client listeners, the default one first. Without any, Kafka has one named PLAINTEXT. */
    List<KafkaListener> defaultFirst() {
        KafkaListener first = defaultBound().or(this::defaultAdvertised).orElse(new KafkaListener("PLAINTEXT", "", 0));
        return Stream.concat(Stream.of(first), bound.stream().filter(listener -> !listener.equals(first)))
                .toList();
    }

    private boolean isSingle() {
        return bound.size() <= 1 && advertised.size() <= 1;
    }

    boolean binds(int port) {
        return bound.stream().anyMatch(listener -> listener.port() == port);
    }

    /** Throws an {@link IllegalArgumentException} for the first mistake in the entries of one of the two options. */
    void check(List<KafkaListener> entries) {
        if (entries.size() > PublishListeners.LISTENERS_MAX) {
            throw new IllegalArgumentException(
                    "has " + entries.size() + " listeners; keep at most " + PublishListeners.LISTENERS_MAX);
        }
        Set<String> names = new HashSet<>();
        for (KafkaListener entry : entries) {
            if (!names.add(entry.name())) {
                throw new IllegalArgumentException("names " + entry.name() + " twice; give each listener its own name");
            }
            if (!isSingle() && find(bound, entry.name()).isEmpty()) {
                throw new IllegalArgumentException(
                        entry.name() + " is not in listeners; add it there, or correct the name");
            }
            entry.check();
        }
    }

    /** The listeners beside the default one, with these hosts where an entry gives none. */
    List<NamedListener> named(String bindHost, String advertisedHost) {
        return bound.stream()
                .filter(listener -> !listener.equals(defaultBound().orElseThrow()))
                .map(listener -> {
                    KafkaListener reported = find(advertised, listener.name()).orElse(listener);
                    return new NamedListener(
                            listener.name(),
                            new Address(listener.host().isEmpty() ? bindHost : listener.host(), listener.port()),
                            new Address(
                                    reported.host().isEmpty() || reported.isWildcard()
                                            ? advertisedHost
                                            : reported.host(),
                                    reported.port()));
                })
                .toList();
    }

    private static Optional<KafkaListener> find(List<KafkaListener> listeners, String name) {
        return listeners.stream()
                .filter(listener -> listener.name().equalsIgnoreCase(name))
                .findFirst();
    }
}
