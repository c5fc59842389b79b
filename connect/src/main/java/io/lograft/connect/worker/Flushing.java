package io.lograft.connect.worker;

import com.google.common.reflect.Reflection;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.apache.kafka.connect.storage.OffsetBackingStore;
import org.apache.kafka.connect.util.Callback;
import org.jspecify.annotations.Nullable;

/** Decorators that complete a transaction's writes before it ends. */
final class Flushing {
    /** The default of the producer's {@code max.block.ms} and {@code transaction.timeout.ms}. */
    private static final int TIMEOUT_SECONDS = 60;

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
                FieldUtils.writeField(store, "fencableProducer", synchronous(claimed), true);
            }
            return result;
        }));
    }

    /** A flush has no time limit, and would block the leader's requests and rebalances while the topic is unavailable. */
    private static Producer<?, ?> synchronous(Producer<?, ?> producer) {
        return Reflection.newProxy(Producer.class, new Decorator(producer, (method, arguments, call) -> {
            Object result = call.call();
            if (result instanceof Future<?> sent) {
                await(sent, "a configuration");
            }
            return result;
        }));
    }

    /**
     * With a connector's own offsets topic, null offsets go to the worker's store first, whose callback then adds all offsets to the
     * transaction. Kafka waits for that neither in a task nor in a reset, and would commit without the offsets.
     */
    @SuppressWarnings("unchecked") // The parameter types of set().
    static OffsetBackingStore offsets(OffsetBackingStore store) {
        return Reflection.newProxy(
                OffsetBackingStore.class,
                new Decorator(
                        store,
                        (method, arguments, call) ->
                                method.equals("set") && ((Map<?, ?>) arguments[0]).containsValue(null)
                                        ? setAndWait(store, (Map<ByteBuffer, ByteBuffer>) arguments[0], (Callback<Void>)
                                                arguments[1])
                                        : call.call()));
    }

    /** The store's own future never completes if the callback throws, as it does once the transaction has failed. */
    private static Future<Void> setAndWait(
            OffsetBackingStore store, Map<ByteBuffer, ByteBuffer> offsets, Callback<Void> callback) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        Future<Void> calledBack = written.whenComplete((none, error) -> callback.onCompletion(error, null));
        Future<Void> result = store.set(offsets, (error, none) -> {
            if (error == null) {
                written.complete(null);
            } else {
                written.completeExceptionally(error);
            }
        });
        await(calledBack, "source offsets");
        return result;
    }

    private static void await(Future<?> write, String what) {
        try {
            write.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException failure) {
            throw new ConnectException("could not write " + what, failure.getCause());
        } catch (TimeoutException failure) {
            throw new ConnectException(
                    "could not write " + what + " within " + TIMEOUT_SECONDS
                            + " s; try again when the worker's topics are available",
                    failure);
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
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
