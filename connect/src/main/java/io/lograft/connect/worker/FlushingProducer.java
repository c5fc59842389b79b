package io.lograft.connect.worker;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.Nullable;

/**
 * Flushes a producer before it ends a transaction. Kafka's producer checks for unsent batches outside the lock that orders its requests,
 * so EndTxn can overtake them. A commit then fails fatally, or the batches become part of the next transaction.
 */
final class FlushingProducer implements InvocationHandler {
    private final Producer<?, ?> producer;

    private FlushingProducer(Producer<?, ?> producer) {
        this.producer = producer;
    }

    static Producer<?, ?> of(Producer<?, ?> producer) {
        return (Producer<?, ?>) Proxy.newProxyInstance(
                Producer.class.getClassLoader(), new Class<?>[] {Producer.class}, new FlushingProducer(producer));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getName().equals("commitTransaction") || method.getName().equals("abortTransaction")) {
            producer.flush();
        }
        try {
            return method.invoke(producer, arguments);
        } catch (InvocationTargetException failure) {
            throw failure.getTargetException();
        }
    }
}
