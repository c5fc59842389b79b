package io.lograft.features.registry.calls;

import io.lograft.broker.BrokerCore;
import io.lograft.features.api.Feature;
import io.lograft.features.api.FeatureHost;

/** A broker's schema registry: serves its calls, and validates produced records against it. */
public record Registry(SchemaResources resources) implements Feature {
    @Override
    public void install(FeatureHost host) {
        BrokerCore core = host.core();
        SchemaCalls calls = new SchemaCalls(core.changes(), core.view(), core.planner(), resources);
        host.requests().serve(calls.calls());
        host.requests().guardCalls(calls.validationSwitch()::guarded);
        host.requests().checkBatchesWith(calls.validation());
    }
}
