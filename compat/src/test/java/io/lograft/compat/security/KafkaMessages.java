package io.lograft.compat.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.lograft.compat.Requests;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Builds Kafka's requests from relaxed JSON. Fields that are left out keep their defaults. */
final class KafkaMessages {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES, JsonReadFeature.ALLOW_SINGLE_QUOTES)
            .build();

    private KafkaMessages() {}

    static ApiMessage request(ApiKeys api, String fields) throws IOException, ReflectiveOperationException {
        return (ApiMessage) value(api.messageType.newRequest().getClass(), JSON.readTree("{" + fields + "}"));
    }

    private static Object value(Type type, JsonNode json) throws ReflectiveOperationException {
        if (json.isNull()) {
            return null;
        }
        if (type instanceof ParameterizedType list) {
            return elements(list, json);
        }
        Class<?> raw = (Class<?>) type;
        return switch (raw.getSimpleName()) {
            case "boolean" -> json.asBoolean();
            case "byte", "Byte" -> (byte) json.asInt();
            case "short" -> json.shortValue();
            case "int", "Integer" -> json.asInt();
            case "long" -> json.asLong();
            case "double" -> json.asDouble();
            case "String" -> json.asText();
            case "byte[]" -> json.asText().getBytes(UTF_8);
            case "Uuid" -> Uuid.fromString(json.asText());
            case "BaseRecords" -> Requests.record(json.asInt());
            default -> structure(raw, json);
        };
    }

    private static Object structure(Class<?> type, JsonNode json) throws ReflectiveOperationException {
        if (json.isArray()) {
            return type.getConstructor(Iterator.class)
                    .newInstance(elements((ParameterizedType) type.getGenericSuperclass(), json)
                            .iterator());
        }
        Object message = type.getConstructor().newInstance();
        for (Map.Entry<String, JsonNode> property : json.properties()) {
            Field field = type.getDeclaredField(property.getKey());
            field.setAccessible(true);
            field.set(message, value(field.getGenericType(), property.getValue()));
        }
        return message;
    }

    private static List<Object> elements(ParameterizedType collection, JsonNode json)
            throws ReflectiveOperationException {
        List<Object> elements = new ArrayList<>();
        for (JsonNode element : json) {
            elements.add(value(collection.getActualTypeArguments()[0], element));
        }
        return elements;
    }
}
