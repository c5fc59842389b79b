package io.lograft.sql.operator;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/** Reaches the private fields of Flink and the Kafka client that have no accessor. SqlIT fails if an upgrade removes one. */
public final class Internals {
    private Internals() {}

    /** Follows the fields, none of which may be null. */
    public static Object get(Object object, String... path) {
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

    public static @Nullable Object find(Object object, String name) {
        try {
            return field(object, name).get(object);
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static void set(Object object, String name, Object value) {
        try {
            field(object, name).set(object, value);
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static Field field(Object object, String name) {
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new IllegalStateException(object.getClass().getName() + " no longer has the field " + name);
    }
}
