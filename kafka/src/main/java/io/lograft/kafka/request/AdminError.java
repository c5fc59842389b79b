package io.lograft.kafka.request;

import io.lograft.base.ErrorCode;
import io.lograft.broker.request.Messages;
import io.lograft.proto.v1.Error;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The outcome of one item of an admin request. */
public record AdminError(Errors error, @Nullable String message) {
    public static final AdminError NONE = new AdminError(Errors.NONE, null);

    /** Messages quote input, and the protocol limits strings. */
    private static final int MESSAGE_LENGTH_MAX = 1_000;

    public AdminError {
        if (message != null && message.length() > MESSAGE_LENGTH_MAX) {
            message = message.substring(0, MESSAGE_LENGTH_MAX) + "...";
        }
    }

    public static AdminError invalid(String message) {
        return new AdminError(Errors.INVALID_REQUEST, message);
    }

    public static AdminError ofTopic(Error error) {
        return of(error, Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    public static AdminError ofCluster(Error error) {
        return of(error, Errors.CLUSTER_AUTHORIZATION_FAILED);
    }

    /** Translates the broker's error; {@code denied} is the resource's authorization error. */
    public static AdminError of(Error error, Errors denied) {
        ErrorCode code = Messages.code(error);
        Errors translated = switch (code) {
            case NONE -> Errors.NONE;
            case NOT_ALLOWED -> denied;
            case TOPIC_EXISTS -> Errors.TOPIC_ALREADY_EXISTS;
            case INVALID_TOPIC -> Errors.INVALID_TOPIC_EXCEPTION;
            case UNKNOWN_TOPIC, UNKNOWN_PARTITION -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case INVALID_PARTITIONS -> Errors.INVALID_PARTITIONS;
            case INVALID_REPLICATION_FACTOR -> Errors.INVALID_REPLICATION_FACTOR;
            case INVALID_REPLICA_ASSIGNMENT -> Errors.INVALID_REPLICA_ASSIGNMENT;
            case INVALID_CONFIG -> Errors.INVALID_CONFIG;
            case INVALID_REQUEST -> Errors.INVALID_REQUEST;
            case NO_REASSIGNMENT -> Errors.NO_REASSIGNMENT_IN_PROGRESS;
            case UNKNOWN_USER -> Errors.RESOURCE_NOT_FOUND;
            case UNKNOWN_BROKER -> Errors.BROKER_ID_NOT_REGISTERED;
            case REQUEST_TOO_LARGE -> Errors.POLICY_VIOLATION;
            case UNSUPPORTED_VERSION -> Errors.UNSUPPORTED_VERSION;
            case UNKNOWN_OUTCOME -> Errors.REQUEST_TIMED_OUT;
            default -> code.retriable() ? Errors.REQUEST_TIMED_OUT : Errors.UNKNOWN_SERVER_ERROR;
        };
        return translated == Errors.NONE ? NONE : new AdminError(translated, error.getMessage());
    }

    /** For APIs that have their own code for a condition. */
    public AdminError replacing(Errors general, Errors specific) {
        return error == general ? new AdminError(specific, message) : this;
    }

    public boolean failed() {
        return error != Errors.NONE;
    }

    public short code(KafkaRequest request) {
        return request.error(error);
    }

    public CompletableFuture<AdminError> completed() {
        return CompletableFuture.completedFuture(this);
    }
}
