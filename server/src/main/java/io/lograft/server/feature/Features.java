package io.lograft.server.feature;

import io.lograft.features.api.Feature;
import io.lograft.features.api.FeatureDefinition;
import io.lograft.features.api.NodeEnvironment;
import io.lograft.features.links.LinksDefinition;
import io.lograft.features.queues.QueuesFeature;
import io.lograft.features.registry.RegistryDefinition;
import io.lograft.features.tiering.TieringDefinition;
import java.util.List;
import java.util.function.Function;

/** The features of a broker. No other class of the server names one. */
public final class Features {
    /** Replica extensions run in this order: a link truncates an adopted log before tiered storage compares it with the store. */
    private static final List<FeatureDefinition> ALL =
            List.of(new QueuesFeature(), new LinksDefinition(), new TieringDefinition(), new RegistryDefinition());

    private Features() {}

    /** One kind of declaration, from all features. */
    public static <T> List<T> collect(Function<FeatureDefinition, List<T>> declared) {
        return ALL.stream().flatMap(feature -> declared.apply(feature).stream()).toList();
    }

    public static List<Feature> create(NodeEnvironment node) {
        return ALL.stream().map(feature -> feature.create(node)).toList();
    }
}
