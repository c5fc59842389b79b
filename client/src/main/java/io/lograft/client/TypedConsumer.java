package io.lograft.client;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A {@link Consumer} of objects: polls bytes and deserializes them on the application's thread. What to read, and where
 * from, is said to {@link #consumer()}. For one thread at a time.
 */
public final class TypedConsumer<K, V> implements AutoCloseable {
    private final Consumer consumer;
    private final Deserializer<? extends K> keys;
    private final Deserializer<? extends V> values;

    /**
     * @param consumer is closed with this one
     */
    public TypedConsumer(Consumer consumer, Deserializer<? extends K> keys, Deserializer<? extends V> values) {
        this.consumer = consumer;
        this.keys = keys;
        this.values = values;
    }

    /**
     * As {@link Consumer#poll}. Records before one that cannot be deserialized are returned first; then that one is
     * thrown, once, and the poll after goes on behind it.
     *
     * @throws DeserializationException with the record's place and bytes
     * @throws LograftException without moving on, if the deserializer's schema registry is unavailable, refuses the user or lacks the schema. Its cause is a
     *     {@link DeserializationException}, whose record the application may seek past.
     */
    public List<TypedConsumerRecord<K, V>> poll(Duration timeout) {
        List<ConsumerRecord> polled = consumer.poll(timeout);
        List<TypedConsumerRecord<K, V>> records = new ArrayList<>(polled.size());
        for (int i = 0; i < polled.size(); i++) {
            try {
                records.add(objects(polled.get(i)));
            } catch (DeserializationException bad) {
                boolean first = records.isEmpty();
                if (first && bad.getCause() instanceof LograftException lookup && isOfLookup(lookup.code())) {
                    consumer.takeBack(polled);
                    throw new LograftException(
                            lookup.code(),
                            "offset " + bad.record().offset() + " of "
                                    + bad.record().partition()
                                    + " cannot be deserialized now, and the next poll tries it again unless you seek past it: "
                                    + lookup.getMessage(),
                            bad);
                }
                consumer.takeBack(polled.subList(first ? i + 1 : i, polled.size()));
                if (first) {
                    throw bad;
                }
                return records;
            }
        }
        return records;
    }

    /** The record may be readable later, such as when a cluster link has copied its schema. */
    private static boolean isOfLookup(ErrorCode code) {
        return switch (code) {
            case NOT_ALLOWED, UNAUTHENTICATED, UNKNOWN_SCHEMA, INVALID_SCHEMA -> true;
            default -> code.retriable();
        };
    }

    /** The consumer of bytes, to assign or subscribe, commit, seek, pause and ask. */
    public Consumer consumer() {
        return consumer;
    }

    /** As {@link Consumer#close}. */
    @Override
    public void close() {
        consumer.close();
    }

    private TypedConsumerRecord<K, V> objects(ConsumerRecord record) {
        return new TypedConsumerRecord<>(
                record.partition(),
                record.offset(),
                record.timestampMs(),
                record.leaderEpoch(),
                object(record, "key", keys, record.key()),
                object(record, "value", values, record.value()),
                record.headers(),
                record.groupEpoch());
    }

    private static <T> T object(
            ConsumerRecord record, String what, Deserializer<? extends T> deserializer, byte[] bytes) {
        if (bytes == null) {
            return null;
        }
        try {
            return deserializer.deserialize(record.partition().topic(), bytes);
        } catch (RuntimeException failed) {
            throw new DeserializationException(record, what, failed);
        }
    }
}
