package io.lograft.console.api;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.lograft.base.ErrorCode;
import io.lograft.base.text.Values;
import java.util.Map;

/** Writes records and protobuf messages as JSON, and reads messages. */
public final class ApiJson {
    private static final Gson GSON =
            new GsonBuilder().serializeNulls().disableHtmlEscaping().create();
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().alwaysPrintFieldsWithNoPresence().omittingInsignificantWhitespace();

    private ApiJson() {}

    public static String of(Object value) {
        try {
            return value instanceof Message message ? PRINTER.print(message) : GSON.toJson(value);
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** In the shape of {@code lograft.v1.Error}. */
    public static String error(ErrorCode code, String message) {
        return of(Map.of("error", new Problem("ERROR_CODE_" + code.name(), message, code.retriable())));
    }

    record Problem(String code, String message, boolean retriable) {}

    /** For nesting a message in a record. */
    static JsonElement tree(Message message) {
        return JsonParser.parseString(of(message));
    }

    static <T> T parse(String json, Class<T> type, String example) {
        try {
            return GSON.fromJson(
                    JsonParser.parseString(json.isBlank() ? "{}" : json).getAsJsonObject(), type);
        } catch (JsonParseException | IllegalStateException malformed) {
            throw Query.invalid("the body is " + Values.shown(json) + "; send JSON such as " + example);
        }
    }

    static <B extends Message.Builder> B parse(String json, B builder) {
        try {
            JsonFormat.parser().merge(json.isBlank() ? "{}" : json, builder);
            return builder;
        } catch (InvalidProtocolBufferException malformed) {
            throw Query.invalid(
                    "the body is not a " + builder.getDescriptorForType().getFullName() + " in JSON ("
                            + Values.shown(String.valueOf(malformed.getMessage())) + "); see docs/reference/proto.md");
        }
    }
}
