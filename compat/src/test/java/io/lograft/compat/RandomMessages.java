package io.lograft.compat;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Well-formed requests of any API, filled with edge values. */
record RandomMessages(Random random, String topic, Uuid topicId) {
    ApiMessage next(ApiKeys api, int version) throws ReflectiveOperationException {
        ApiMessage message = api.messageType.newRequest();
        fill(message, (short) version);
        return message;
    }

    private void fill(Message message, short version) throws ReflectiveOperationException {
        for (Field field : message.getClass().getDeclaredFields()) {
            // Waits stay short, so that the test does.
            if (field.getModifiers() != 0 || field.getName().matches("maxWaitMs|rebalanceTimeoutMs|acks")) {
                continue;
            }
            field.setAccessible(true);
            Object before = field.get(message);
            field.set(
                    message,
                    !field.getType().isPrimitive() && field.getType() != Uuid.class && random.nextInt(8) == 0
                            ? null
                            : value(field.getGenericType(), version));
            if (!isWritable(message, version)) {
                field.set(message, before);
            }
        }
        if (message instanceof CreateTopicsRequestData create) {
            create.setValidateOnly(true);
        }
        if (message instanceof CreatePartitionsRequestData create) {
            create.setValidateOnly(true);
        }
        if (message instanceof ProduceRequestData produce) {
            produce.setAcks((short) 1);
        }
    }

    private static boolean isWritable(Message message, short version) {
        try {
            MessageUtil.toByteBufferAccessor(message, version);
            return true;
        } catch (RuntimeException notInThisVersion) {
            return false;
        }
    }

    private Object value(Type type, short version) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType list) {
            return elements(list, version);
        }
        Class<?> raw = (Class<?>) type;
        long number = pick(
                0L,
                0L,
                1L,
                1L,
                2L,
                4L,
                -1L,
                -1L,
                -2L,
                30_000L,
                (long) Integer.MAX_VALUE,
                (long) Integer.MIN_VALUE,
                Long.MAX_VALUE,
                Long.MIN_VALUE);
        return switch (raw.getSimpleName()) {
            case "boolean" -> random.nextBoolean();
            case "byte", "Byte" -> (Object) (byte) number;
            case "short", "Short" -> (Object) (short) number;
            case "int", "Integer" -> (Object) (int) number;
            case "long", "Long" -> (Object) number;
            case "double" -> (Object) pick(1.0, 0.0, -1.0, 1e300, Double.NaN, Double.POSITIVE_INFINITY);
            case "String" ->
                pick(
                        topic,
                        topic,
                        topic,
                        "",
                        "",
                        "1",
                        "consumer",
                        "range",
                        "retention.ms",
                        "(a\n\u0000",
                        "\u00e4".repeat(16_383));
            case "Uuid" -> pick(topicId, topicId, Uuid.ZERO_UUID, new Uuid(1, 2));
            case "byte[]" -> bytes();
            case "ByteBuffer" -> ByteBuffer.wrap(bytes());
            case "BaseRecords" -> pick(Requests.record(5), MemoryRecords.readableRecords(ByteBuffer.wrap(bytes())));
            default -> structure(raw, version);
        };
    }

    private Object structure(Class<?> type, short version) throws ReflectiveOperationException {
        if (Collection.class.isAssignableFrom(type)) {
            return type.getConstructor(Iterator.class)
                    .newInstance(elements((ParameterizedType) type.getGenericSuperclass(), version)
                            .iterator());
        }
        Message message = type.asSubclass(Message.class).getConstructor().newInstance();
        fill(message, version);
        return message;
    }

    private List<Object> elements(ParameterizedType collection, short version) throws ReflectiveOperationException {
        List<Object> into = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            into.add(value(collection.getActualTypeArguments()[0], version));
        }
        return into;
    }

    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(80)];
        if (random.nextBoolean()) {
            random.nextBytes(bytes);
        }
        return bytes;
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
