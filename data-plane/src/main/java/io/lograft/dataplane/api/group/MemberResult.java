package io.lograft.dataplane.api.group;

import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@link MemberRequest}.
 *
 * @param message empty on success, and for APIs whose responses have no message
 */
@NullMarked
public record MemberResult<T>(
        MemberError error, String message, @Nullable T value) {
    public static <T> MemberResult<T> of(T value) {
        return new MemberResult<>(MemberError.NONE, "", value);
    }

    /** A result without a value. */
    public static <T> MemberResult<T> status(MemberError error) {
        return refused(error, "");
    }

    public static <T> MemberResult<T> refused(MemberError error, String message) {
        return new MemberResult<>(error, message, null);
    }

    public boolean failed() {
        return error != MemberError.NONE;
    }

    /** The same error, as the result of another request. */
    public <U> MemberResult<U> withoutValue() {
        return refused(error, message);
    }

    /** The value of a result that has one. */
    public T get() {
        return Objects.requireNonNull(value);
    }
}
