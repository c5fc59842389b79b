package io.lograft.broker.request;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.v1.Error;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Between the vocabulary of {@code base} and its protobuf messages. */
public final class Messages {
    private Messages() {}

    public static Error error(ErrorCode code, String message) {
        return Error.newBuilder()
                .setCodeValue(code.number())
                .setMessage(message.isEmpty() ? code.text() : message)
                .setRetriable(code.retriable())
                .build();
    }

    public static Error error(LograftException failure) {
        return error(failure.code(), String.valueOf(failure.getMessage()));
    }

    public static LograftException failure(Error error) {
        return new LograftException(code(error), error.getMessage());
    }

    /** The field {@code error} of a response that has one. */
    public static Error errorOf(Message response) {
        return (Error) response.getField(errorField(response));
    }

    /** A response of the same type as {@code empty} that has only this error. */
    @SuppressWarnings("unchecked") // A message's builder builds its own type.
    public static <P extends Message> P refusal(P empty, Error error) {
        return (P) empty.toBuilder().setField(errorField(empty), error).build();
    }

    private static FieldDescriptor errorField(Message response) {
        return response.getDescriptorForType().findFieldByName("error");
    }

    public static ErrorCode code(Error error) {
        return ErrorCode.of(error.getCodeValue());
    }

    public static io.lograft.proto.v1.Address address(Address address) {
        return io.lograft.proto.v1.Address.newBuilder()
                .setHost(address.host())
                .setPort(address.port())
                .build();
    }

    public static ByteString bytes(TopicId id) {
        return UnsafeByteOperations.unsafeWrap(id.toBytes());
    }

    /** The partition that a request names, or null if the id is not 16 bytes long or the index is out of range. */
    public static @Nullable TopicIdPartition partition(ByteString topicId, int partition) {
        if (topicId.size() != TopicId.BYTES || partition < 0) {
            return null;
        }
        ByteBuffer id = topicId.asReadOnlyByteBuffer();
        return new TopicIdPartition(new TopicId(id.getLong(), id.getLong()), partition);
    }
}
