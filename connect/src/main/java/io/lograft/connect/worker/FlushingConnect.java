package io.lograft.connect.worker;

import com.google.common.collect.ForwardingConcurrentMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.kafka.connect.cli.ConnectDistributed;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.distributed.DistributedHerder;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.apache.kafka.connect.runtime.rest.RestServer;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's distributed worker with the {@link Flushing} decorators. Connect has no extension point for them, so they replace private fields;
 * a task's producer is replaced when the worker registers it, before its thread starts. {@code SourceCommitTest} checks a new version of Kafka.
 */
final class FlushingConnect extends ConnectDistributed {
    @Override
    protected DistributedHerder createHerder(
            DistributedConfig config,
            String workerId,
            Plugins plugins,
            ConnectorClientConfigOverridePolicy policy,
            RestServer restServer,
            RestClient restClient) {
        DistributedHerder herder = super.createHerder(config, workerId, plugins, policy, restServer, restClient);
        replace(herder, "configBackingStore", Flushing::configs);
        if (config.exactlyOnceSourceEnabled()) {
            Object worker = read(herder, "worker");
            replace(worker, "globalOffsetBackingStore", Flushing::offsets);
            replace(worker, "tasks", Tasks::new);
        }
        return herder;
    }

    private static Object read(Object owner, String field) {
        try {
            return FieldUtils.readField(owner, field, true);
        } catch (IllegalAccessException failure) {
            throw new LinkageError("cannot read field " + field + " of " + owner.getClass(), failure);
        }
    }

    @SuppressWarnings("unchecked") // A field of another type fails the cast in the decorator's call.
    private static <T> void replace(Object owner, String field, Function<T, Object> decorator) {
        try {
            FieldUtils.writeField(owner, field, decorator.apply((T) read(owner, field)), true);
        } catch (IllegalAccessException failure) {
            throw new LinkageError("cannot replace field " + field + " of " + owner.getClass(), failure);
        }
    }

    /** Forwards to the worker's own map, which its metrics read. */
    private static final class Tasks extends ForwardingConcurrentMap<Object, Object> {
        private final ConcurrentMap<Object, Object> tasks;

        Tasks(ConcurrentMap<Object, Object> tasks) {
            this.tasks = tasks;
        }

        @Override
        protected ConcurrentMap<Object, Object> delegate() {
            return tasks;
        }

        @Override
        public @Nullable Object putIfAbsent(Object id, Object task) {
            if (task.getClass().getSimpleName().equals("ExactlyOnceWorkerSourceTask")) {
                FlushingConnect.replace(task, "producer", Flushing::producer);
            }
            return tasks.putIfAbsent(id, task);
        }
    }
}
