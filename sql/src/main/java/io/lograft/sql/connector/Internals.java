package io.lograft.sql.connector;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/** Reads the private fields of Flink and the Kafka client that have no accessor. SqlIT fails if an upgrade removes one. */
final class Internals {
    private Internals() {}

    /** Follows the fields, none of which may be null. */
    static Object get(Object object, String... path) {
        Object value = object;
        for (String name : path) {
            Object next = find(value, name);
            if (next == null) {
                throw new IllegalStateException(value.getClass().getName() + "." + name + " is null");
            }
            value = next;
        }
        return value;
    }

    static @Nullable Object find(Object object, String name) {
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    try {
                        return field.get(object);
                    } catch (IllegalAccessException impossible) {
                        throw new IllegalStateException(impossible);
                    }
                }
            }
        }
        throw new IllegalStateException(object.getClass().getName() + " no longer has the field " + name);
    }
}
