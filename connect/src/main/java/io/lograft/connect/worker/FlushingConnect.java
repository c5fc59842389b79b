package io.lograft.connect.worker;

import java.lang.reflect.Field;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.connect.cli.ConnectDistributed;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.runtime.AbstractHerder;
import org.apache.kafka.connect.runtime.AbstractWorkerSourceTask;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.distributed.DistributedHerder;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.apache.kafka.connect.runtime.rest.RestServer;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's distributed worker, whose exactly-once source tasks get a {@link FlushingProducer}. Connect has no extension point for a task's
 * producer, so it is replaced when the worker registers the task, which precedes the start of the task's thread.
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
        try {
            Object worker =
                    Objects.requireNonNull(field(AbstractHerder.class, "worker").get(herder));
            field(worker.getClass(), "tasks").set(worker, new Tasks());
        } catch (ReflectiveOperationException failure) {
            throw new LinkageError("this version of Kafka Connect is not supported", failure);
        }
        return herder;
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static final class Tasks extends ConcurrentHashMap<Object, Object> {
        private static final long serialVersionUID = 1L;

        private final Class<?> exactlyOnce;
        private final transient Field producer;

        Tasks() throws ReflectiveOperationException {
            exactlyOnce = Class.forName("org.apache.kafka.connect.runtime.ExactlyOnceWorkerSourceTask");
            producer = field(AbstractWorkerSourceTask.class, "producer");
        }

        @Override
        public @Nullable Object putIfAbsent(Object id, Object task) {
            if (exactlyOnce.isInstance(task)) {
                try {
                    producer.set(task, FlushingProducer.of((Producer<?, ?>) producer.get(task)));
                } catch (IllegalAccessException failure) {
                    throw new LinkageError("cannot replace the producer of task " + id, failure);
                }
            }
            return super.putIfAbsent(id, task);
        }
    }
}
