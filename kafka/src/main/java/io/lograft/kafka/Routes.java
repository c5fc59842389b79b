package io.lograft.kafka;

import io.lograft.kafka.admin.AdminRoutes;
import io.lograft.kafka.config.ConfigRoutes;
import io.lograft.kafka.fetch.FetchSession;
import io.lograft.kafka.group.GroupRoutes;
import io.lograft.kafka.metadata.MetadataRoutes;
import io.lograft.kafka.offsets.OffsetRoutes;
import io.lograft.kafka.produce.ProduceRoutes;
import io.lograft.kafka.request.Route;
import io.lograft.kafka.sasl.SaslSession;
import io.lograft.kafka.security.SecurityRoutes;
import io.lograft.kafka.transaction.TransactionRoutes;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table of APIs. It is built on first use, because that loads some hundred classes; a node does so in its warm-up. Thread-safe. */
public final class Routes {
    private final Supplier<List<Route<?>>> ofFeatures;
    private volatile @Nullable Map<Short, Route<?>> byKey;

    public Routes(Supplier<List<Route<?>>> ofFeatures) {
        this.ofFeatures = ofFeatures;
    }

    private Map<Short, Route<?>> byKey() {
        Map<Short, Route<?>> built = byKey;
        if (built == null) {
            built = Stream.<List<Route<?>>>of(
                            AdminRoutes.all(),
                            ConfigRoutes.all(),
                            SecurityRoutes.all(),
                            ProduceRoutes.all(),
                            GroupRoutes.all(),
                            TransactionRoutes.all(),
                            List.of(FetchSession.route()),
                            OffsetRoutes.all(),
                            SaslSession.routes(),
                            MetadataRoutes.all(this::apis),
                            ofFeatures.get())
                    .flatMap(List::stream)
                    .collect(Collectors.toUnmodifiableMap(route -> route.api().key(), route -> route));
            byKey = built;
        }
        return built;
    }

    @Nullable
    Route<?> of(short key) {
        return byKey().get(key);
    }

    /** The APIs that are served. */
    public List<KafkaApi> apis() {
        return byKey().values().stream().map(Route::api).sorted().toList();
    }
}
