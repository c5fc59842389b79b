package io.lograft.connect.worker;

import com.google.common.reflect.Reflection;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.apache.kafka.connect.storage.OffsetBackingStore;
import org.jspecify.annotations.Nullable;

/** Decorators that complete a transaction's writes before it ends. */
final class Flushing {
    /** The producer's default transaction timeout. Kafka's future never completes if the producer has failed. */
    private static final int OFFSETS_TIMEOUT_SECONDS = 60;

    private Flushing() {}

    /**
     * Kafka's producer checks for unsent batches outside the lock that orders its requests, so EndTxn can overtake them. A commit then
     * fails fatally, or the batches become part of the next transaction.
     */
    static Producer<?, ?> producer(Producer<?, ?> producer) {
        return Reflection.newProxy(Producer.class, new Decorator(producer, (method, arguments, call) -> {
            if (method.equals("commitTransaction") || method.equals("abortTransaction")) {
                producer.flush();
            }
            return call.call();
        }));
    }

    /** The store creates a transactional producer whenever the worker becomes the leader. */
    static ConfigBackingStore configs(ConfigBackingStore store) {
        return Reflection.newProxy(ConfigBackingStore.class, new Decorator(store, (method, arguments, call) -> {
            Object result = call.call();
            if (method.equals("claimWritePrivileges")
                    && FieldUtils.readField(store, "fencableProducer", true) instanceof Producer<?, ?> claimed
                    && !(claimed instanceof Proxy)) {
                FieldUtils.writeField(store, "fencableProducer", producer(claimed), true);
            }
            return result;
        }));
    }

    /**
     * With a connector's own offsets topic, null offsets go to the worker's store first, whose callback then adds all offsets to the
     * transaction. Kafka waits for that neither in a task nor in a reset, and would commit without the offsets.
     */
    static OffsetBackingStore offsets(OffsetBackingStore store) {
        return Reflection.newProxy(OffsetBackingStore.class, new Decorator(store, (method, arguments, call) -> {
            Object result = call.call();
            if (result instanceof Future<?> written
                    && method.equals("set")
                    && ((Map<?, ?>) arguments[0]).containsValue(null)) {
                try {
                    written.get(OFFSETS_TIMEOUT_SECONDS, TimeUnit.SECONDS);
                } catch (ExecutionException | TimeoutException failure) {
                    throw new ConnectException(
                            "could not write the source offsets within " + OFFSETS_TIMEOUT_SECONDS
                                    + " s, so nothing was committed; restart the task or repeat the request",
                            failure);
                }
            }
            return result;
        }));
    }

    private interface Advice {
        @Nullable
        Object around(String method, Object[] arguments, Callable<@Nullable Object> call) throws Exception;
    }

    private record Decorator(Object target, Advice advice) implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            try {
                return advice.around(
                        method.getName(),
                        Objects.requireNonNullElse(arguments, new Object[0]),
                        () -> method.invoke(target, arguments));
            } catch (InvocationTargetException failure) {
                throw failure.getTargetException();
            }
        }
    }
}
