package io.lograft.features.registry;

import io.lograft.features.api.Feature;
import io.lograft.features.api.FeatureDefinition;
import io.lograft.features.api.NodeEnvironment;
import io.lograft.features.api.RestService;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.registry.calls.Registry;
import io.lograft.features.registry.calls.SchemaResources;
import io.lograft.features.registry.rest.RegistryService;
import java.util.List;

/** The schema registry, with threads for parsing schemas and for validating records. */
public final class RegistryDefinition implements FeatureDefinition {
    @Override
    public List<OptionSection> options() {
        return List.of(new OptionSection("Schema registry", List.of(RegistryService.ENABLED)));
    }

    @Override
    public List<RestService> restServices() {
        return List.of(new RegistryService());
    }

    @Override
    public Feature create(NodeEnvironment node) {
        int threads = Math.max(2, node.dataLoops());
        return new Registry(SchemaResources.of(
                node.workers("schemas", SchemaResources.REGISTRY_THREADS),
                node.workers("validation", threads),
                threads,
                node.heapBytes()));
    }
}
