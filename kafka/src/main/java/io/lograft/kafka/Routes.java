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
import io.lograft.kafka.share.ShareConnection;
import io.lograft.kafka.transaction.TransactionRoutes;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table of APIs. Building it loads some hundred classes, so a node does that in its warm-up. */
final class Routes {
    private static final Map<Short, Route<?>> BY_KEY = Stream.<List<Route<?>>>of(
                    AdminRoutes.all(),
                    ConfigRoutes.all(),
                    SecurityRoutes.all(),
                    ProduceRoutes.all(),
                    GroupRoutes.all(),
                    TransactionRoutes.all(),
                    List.of(FetchSession.route()),
                    ShareConnection.routes(),
                    OffsetRoutes.all(),
                    SaslSession.routes(),
                    MetadataRoutes.all(Routes::apis))
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableMap(route -> route.api().key(), route -> route));

    private Routes() {}

    static @Nullable Route<?> of(short key) {
        return BY_KEY.get(key);
    }

    static List<KafkaApi> apis() {
        return BY_KEY.values().stream().map(Route::api).sorted().toList();
    }
}
